package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.History;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/// Warns of what functions may not expect of durable calls. Thread safe.
final class RunWarnings {
    private static final Logger LOG = NodeLog.of(RunWarnings.class);

    private final WorkerContext context;
    /// The functions and classes that were reported.
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private volatile Consumer<String> replayWarnings = LOG::warn;

    RunWarnings(WorkerContext context) {
        this.context = context;
    }

    /// Takes the warnings about replays out of the log.
    void sendReplayWarningsTo(Consumer<String> receiver) {
        replayWarnings = receiver;
    }

    private void warnOfReplay(String pattern, Object... values) {
        replayWarnings.accept(MessageFormatter.arrayFormat(pattern, values).getMessage());
    }

    /// Called by the function's thread before it waits.
    void checkTransaction(FunctionDescriptor<?, ?> function) {
        if (context.cluster()
                        .transactions()
                        .flatMap(DurableOptions.Transactions::current)
                        .isPresent()
                && reported.add("transaction of " + function.name())) {
            LOG.warn(
                    "HYP-DUR-023 {} waits within a transaction, and keeps its connection meanwhile. A few such calls take the whole pool; move @Transactional from the function or its class to its steps",
                    function.name());
        }
    }

    /// A step that needs what its parent holds waits in the store, where the node does not see it.
    void checkNeeds(Call<?> parent, Call<?> step) {
        step.placement().rules().resources().forEach((name, amount) -> {
            if ((name.equals(NeedResources.MEMORY) || NeedResources.isLimit(name))
                    && parent.placement().rules().resources().containsKey(name)
                    && reported.add(parent.function().name())) {
                LOG.warn(
                        "HYP-PLACE-004 node {}: the step {} needs {}, and its parent {} keeps its own share while it"
                                + " waits. When parents fill all workers, none can go on; declare the need in the parent"
                                + " or in its steps, not in both",
                        context.node(),
                        step.function().name(),
                        NeedResources.text(name, amount),
                        parent.function().name());
            }
        });
    }

    void parked(Claim claim) {
        String function = claim.call().kind().function();
        if (context.waitingBytes() > 0 && reported.add("parking of " + function)) {
            LOG.warn(
                    "HYP-DUR-025 node {} unloads waiting calls of {}, such as '{}', to free memory. Their finally blocks run, and each runs again from the top when its wait ends. To keep more of them, raise the heap or durable.waiting-bytes, now {}",
                    context.node(),
                    function,
                    claim.id(),
                    context.waitingBytes());
        }
    }

    /// @param doubt such as `'aproved' instead of 'approved'`
    void doubted(Claim claim, String signal, String doubt) {
        warnOfReplay(
                "HYP-DUR-026 the durable call '{}' of {} has read the signal '{}', which has the field {}. The first is ignored, and the second stays unset. If that is a mistake, correct the sender; durable.strict-signals would block the call",
                claim.id(),
                claim.call().kind().function(),
                signal,
                NodeLog.oneLine(doubt));
    }

    void addedInPast(Claim claim, History.Operation added, History.Operation newest) {
        String function = claim.call().kind().function();
        if (reported.add("added " + added.kind() + " " + claim.call().kind().unit() + " of " + function)) {
            warnOfReplay(
                    "HYP-DUR-028 the workflow '{}' of {} runs {} at a place that it had passed: its history goes on to {}. If new code must not apply to the past, put it under Durable.patched",
                    claim.id(),
                    function,
                    added,
                    newest);
        }
    }

    /// @param entry such as `the step 'mail'`
    void leftBehind(Claim claim, String entry) {
        String function = claim.call().kind().function();
        if (reported.add("left behind " + claim.call().kind().unit() + " by " + function)) {
            warnOfReplay(
                    "HYP-DUR-034 the workflow '{}' of {} has come to its end without {}. If the code must still count that, keep it under !Durable.patched",
                    claim.id(),
                    function,
                    entry);
        }
    }

    void answeredDifferently(Claim claim, String key) {
        String function = claim.call().kind().function();
        if (reported.add("other answer " + claim.call().kind().unit() + " by " + function)) {
            warnOfReplay(
                    "HYP-DUR-035 the workflow '{}' of {} answers the message '{}' differently than before. The stored answer counts. If the code now calculates or decides otherwise, check the workflow's state, and put the change under Durable.patched",
                    claim.id(),
                    function,
                    key);
        }
    }

    void differs(Claim claim, Mismatch mismatch, WorkflowRules.Replays rule) {
        String function = claim.call().kind().function();
        if (reported.add("mismatch " + claim.call().kind().unit() + " of " + function)) {
            warnOfReplay(
                    "HYP-DUR-046 the workflow '{}' of {} differs from its history: {}. It goes on, because {}",
                    claim.id(),
                    function,
                    mismatch.difference(),
                    rule == WorkflowRules.Replays.LENIENT
                            ? "durable.lenient-replay is set; check its state"
                            : "its code is not known to have changed; check its state. Take clocks and random numbers from Durable.now and Durable.random, and other data from steps. durable.strict-replay would block it");
        }
    }

    void cancelledBeforeFirstStep(Claim claim) {
        LOG.warn(
                "HYP-DUR-047 the workflow '{}' of {} was cancelled after it had continued as new, and has begun no step or wait within {}. The compensations that it has not stored again do not run. If it needs longer to store them, raise durable.cancel-delay",
                claim.id(),
                claim.call().kind().function(),
                Durations.text(context.rules().cancelDelay()));
    }

    void keepsPlacement(Claim claim) {
        String function = claim.call().kind().function();
        if (reported.add("placement of " + function)) {
            LOG.warn(
                    "HYP-DUR-048 the workflow '{}' of {} continues as new, and keeps its placement. An earlier release has begun it, which may have dropped that. To drop it, give the next call on(Placement.ANY), or set durable.keep-options: false",
                    claim.id(),
                    function);
        }
    }

    void overtakesUndoing(Claim claim, String step) {
        LOG.warn(
                "HYP-DUR-036 the workflow '{}' of {} begins the step '{}', although a compensation of a failed step of the same function is a dead letter. A retry of that may undo the new step; see 'hypha durable timeline' first",
                claim.id(),
                claim.call().kind().function(),
                step);
    }

    void mayOvertakeUndoing(Claim claim, String step) {
        String function = claim.call().kind().function();
        if (reported.add("overtaking by " + function)) {
            LOG.warn(
                    "HYP-DUR-036 the workflow '{}' of {} begins the step '{}' while a failed step of the same function, with other arguments, is being undone. If both work on the same thing, give them one ordered key",
                    claim.id(),
                    function,
                    step);
        }
    }

    /// Warns of the messages and signals that some ended calls have not read.
    static void checkUnread(DurableStore store, long[] ended) {
        if (ended.length > 0) {
            store.unreadMessages()
                    .claim(ended)
                    .forEach(it -> LOG.warn(
                            it.areSignals()
                                    ? "HYP-DUR-029 the durable call '{}' has ended with unread signals: {}, such as '{}'. 'hypha durable timeline' lists them. Check the name, and whether the call awaits it on each way"
                                    : "HYP-DUR-029 the durable call '{}' has ended with unread messages: {}, such as of the topic '{}'. 'hypha durable timeline' lists them. To end only with an empty inbox, use Durable.closeInbox",
                            it.id(),
                            it.count(),
                            it.example()));
        }
    }

    /// @param message such as `'1' of the topic 'items'`
    void strayMessage(Claim claim, String message, Set<String> topics, boolean hasClosed) {
        LOG.warn(
                "HYP-DUR-040 the workflow '{}' of {} keeps trying to close its inbox, but has the message {}, and receives only {}. {}. Correct the sender, or deploy code that receives this topic",
                claim.id(),
                claim.call().kind().function(),
                message,
                topics,
                hasClosed
                        ? "As it never waits between its tries, the inbox is closed now, and the message stays unread"
                        : "It cannot close until that is read");
    }

    void refused(DurableException refusal) {
        LOG.warn("{}", NodeLog.oneLine(String.valueOf(refusal.getMessage())));
    }

    void slotsAreStuck(Set<String> functions, Duration time) {
        if (reported.add("slots of " + functions)) {
            LOG.warn(
                    "HYP-DUR-031 calls of {} have held all {} slots of node {} for {}, while workflows need one to go on. If they are blocked on a lock that a waiting workflow holds, no durable call runs here again: replace the lock by Limit.running(1). Otherwise raise durable.concurrency",
                    functions,
                    context.concurrency(),
                    context.node(),
                    Durations.text(time));
        }
    }

    void swallowsStops(Claim claim) {
        String function = claim.call().kind().function();
        if (reported.add("stops of " + function)) {
            LOG.warn(
                    "HYP-DUR-032 the workflow '{}' of {} was asked to stop, but keeps catching that and going on. Let InterruptedException and errors escape; catch CallFailedException instead",
                    claim.id(),
                    function);
        }
    }

    void joinedElsewhere(Claim claim) {
        String function = claim.call().kind().function();
        if (reported.add("threads of " + function)) {
            LOG.warn(
                    "HYP-DUR-033 the workflow '{}' of {} waits for a step on another thread. Which thread ends first is not stored, so a later run may decide otherwise; use Durable.awaitFirst",
                    claim.id(),
                    function);
        }
    }

    /// Names the classes whose own fields are about to be stored, but never a value.
    void checkFields(ThrowableData thrown) {
        if (thrown.fields().keySet().stream().anyMatch(name -> !name.startsWith("#"))
                && !thrown.type().startsWith("java.")
                && reported.add("fields of " + thrown.type())) {
            LOG.warn(
                    "HYP-DUR-027 the fields of {} are stored as plain text with the failure of a durable call. Make secret ones transient, or set durable.store-exception-fields: false stores none, and true ends this warning",
                    thrown.type());
        }
        thrown.cause().ifPresent(this::checkFields);
        thrown.suppressed().forEach(this::checkFields);
    }
}
