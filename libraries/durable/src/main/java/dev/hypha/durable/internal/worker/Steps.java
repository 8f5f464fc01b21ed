package dev.hypha.durable.internal.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.store.Undoing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The steps and compensations of one run. Thread safe.
public final class Steps {
    /// No notice comes when a compensation begins, or stops being a dead letter.
    private static final long UNDOING_PAUSE_MILLIS = 1_000;

    private final Parent parent;
    private final Run run;
    private final Map<String, Long> numbers = new ConcurrentHashMap<>();
    private final AtomicLong newest = new AtomicLong();

    private final AtomicBoolean refusesCancel = new AtomicBoolean();
    private final SeenFailures failed = new SeenFailures();

    /// The functions of the failed steps that may not be undone yet, by the numbers of those steps.
    private final Map<Long, String> undoing = new ConcurrentHashMap<>();

    /// The compensations that a run of a step has stored since its own last new step.
    private final Queue<EncodedCall> unchecked = new ConcurrentLinkedQueue<>();

    /// A run from a checkpoint does not see the failures before it.
    private final AtomicBoolean lacksFailures;

    /// Lets the end of a call give this run a notice.
    public interface Watch {
        /// Returns what ends the watch.
        Runnable open(long seq);
    }

    Steps(Parent parent, Run run) {
        this.parent = parent;
        this.run = run;
        this.lacksFailures = new AtomicBoolean(run.restoredCheckpoint().isPresent());
    }

    /// The lanes that this call and its ancestors hold.
    public List<String> lanes() {
        List<String> lanes = new ArrayList<>(
                StoredOptions.read(run.claim().call().options()).ancestorLanes().orElse(List.of()));
        run.claim().lane().ifPresent(lanes::add);
        return lanes;
    }

    /// The id of a step.
    public String idOf(String name) {
        return Names.stepId(run.runId().seq(), name);
    }

    /// Stores a step, or finds the one of an earlier run.
    public Submissions.Stored submit(String name, Call<?> call, NewCall step, Watch watch) throws InterruptedException {
        run.warnings().checkNeeds(run.call(), call);
        if (step.lane().filter(lanes()::contains).isPresent()) {
            String lane = step.lane().get();
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-014",
                    "the step '" + name + "' needs the key '" + Names.keyOf(lane) + "' of the limit '"
                            + Names.limitOf(lane) + "', which '" + run.claim().id()
                            + "' or a call above it holds while it waits; give the step another limit, or none");
        }
        parent.begin("step", name);
        parent.journal().storeBeforeChange();
        HistoryCursor.Known known = parent.history().reach(History.Operation.step(name));
        if (known != HistoryCursor.Known.STORED) {
            awaitSameCompensations(name, watch);
            awaitUndoing(name, step, watch);
        }
        Submissions.Stored stored = parent.insisting(store -> known == HistoryCursor.Known.NEW
                ? store.submissions().newStep(run.runId(), step)
                : store.submissions().step(run.runId(), step));
        if (stored.earlier().isEmpty()) {
            run.replay().end();
        } else {
            run.replay().progress();
        }
        parent.mayHold(step.call().arguments().size());
        numbers.put(name, stored.seq());
        newest.accumulateAndGet(stored.seq(), Math::max);
        return stored;
    }

    /// Keeps a second try from being undone by the compensations of the first. Other steps do not wait: they may be
    /// what those compensations wait for, tell somebody of the failure, or be the next item of a batch.
    private void awaitUndoing(String name, NewCall step, Watch watch) throws InterruptedException {
        if (lacksFailures.getAndSet(false)) {
            undoing.putAll(parent.insisting(
                    store -> Optional.of(store.undoing().failedSteps(run.runId().seq()))));
        }
        String function = step.call().kind().function();
        if (!undoing.containsValue(function)
                || parent.insisting(store -> Optional.of(store.submissions().find(step.id())))
                        .isPresent()) {
            return;
        }
        long[] sameFunction = undoing.entrySet().stream()
                .filter(each -> each.getValue().equals(function))
                .mapToLong(Map.Entry::getKey)
                .toArray();
        for (long each : parent.insisting(
                store -> Optional.of(store.undoing().secondTries().withArgumentsOf(step.call(), sameFunction)))) {
            awaitUndone(each, name, watch);
        }
        for (long each : sameFunction) {
            if (undoing.containsKey(each)
                    && parent.insisting(store -> Optional.of(store.undoing().progressOf(each)))
                            .isPresent()) {
                run.warnings().mayOvertakeUndoing(run.claim(), name);
                return;
            }
            undoing.remove(each);
        }
    }

    /// A step with other arguments is a second try too, if it stores a compensation that the first has stored.
    private void awaitSameCompensations(String name, Watch watch) throws InterruptedException {
        while (!unchecked.isEmpty()) {
            EncodedCall compensation = unchecked.remove();
            OptionalLong first = parent.insisting(store -> Optional.of(
                    store.undoing().secondTries().withCompensation(run.runId().seq(), compensation)));
            if (first.isPresent()) {
                awaitUndone(first.getAsLong(), name, watch);
            }
        }
    }

    private void awaitUndone(long failedStep, String next, Watch watch) throws InterruptedException {
        String reason = "awaits the compensations of a failed step, to begin '" + next + "'";
        parent.enterWait(reason);
        awaitEach(reason, store -> awaitedFor(store, failedStep, next), watch);
        undoing.remove(failedStep);
    }

    /// A dead letter may stay for ever, and must not stop the steps of a batch.
    private OptionalLong awaitedFor(DurableStore store, long failedStep, String next) {
        Optional<Undoing.Progress> progress = store.undoing().progressOf(failedStep);
        if (progress.filter(Undoing.Progress::isStuck).isPresent()) {
            run.warnings().overtakesUndoing(run.claim(), next);
            return OptionalLong.empty();
        }
        return progress.stream().mapToLong(Undoing.Progress::awaited).findFirst();
    }

    /// The number of a step of this run.
    public long numberOf(String name) {
        return Optional.ofNullable(numbers.get(name))
                .orElseThrow(() -> Errors.badValue("'" + run.claim().id() + "' waits for the step '" + name
                        + "', but has none of that name; call Durable.step first"));
    }

    public void compensate(String name, NewCall call) throws InterruptedException {
        parent.begin("compensation", name);
        var _ = parent.history().reach(History.Operation.compensation(name));
        if (run.claim().parentFunction().isPresent()) {
            unchecked.add(call.call());
        }
        change(store -> store.compensations().add(run.runId(), name, call));
    }

    public void withdraw(String name) throws InterruptedException {
        parent.begin("withdrawal", name);
        if (!parent.insisting(
                store -> Optional.of(store.compensations().has(run.runId().seq(), name)))) {
            throw parent.block("it withdraws the compensation '" + name
                    + "', but has none of that name. Deploy code that gives the name of Durable.compensate");
        }
        boolean isStored = parent.history().reach(History.Operation.withdrawal(name)) == HistoryCursor.Known.STORED;
        change(store -> isStored || store.compensations().withdraw(run.runId(), name));
    }

    /// Waits until nothing below the workflow is unfinished, and ends the run.
    public Error continueAsNew(EncodedCall next, boolean keepsPlacement, Watch watch) throws InterruptedException {
        String reason = "awaits the end of its steps and their compensations, to continue as new";
        parent.requireRepeatable("continueAsNew");
        parent.begin("continueAsNew");
        parent.enterWait(reason);
        parent.history().prepare();
        parent.blockIf(parent.replayCheck()::beforeContinuing);
        parent.published().store();
        awaitEach(reason, store -> store.undoing().unfinishedBelow(run.runId().seq()), watch);
        if (keepsPlacement && parent.codeCheck().isInherited()) {
            run.warnings().keepsPlacement(run.claim());
        }
        return parent.suspend(new Report.Continued(run.runId(), next));
    }

    /// Waits until a query names no call any more.
    private void awaitEach(String reason, Function<DurableStore, OptionalLong> query, Watch watch)
            throws InterruptedException {
        while (true) {
            long seen = run.notices();
            OptionalLong unfinished = parent.insisting(store -> Optional.of(query.apply(store)));
            if (unfinished.isEmpty()) {
                return;
            }
            parent.journal().store();
            List<Long> live =
                    parent.insisting(store -> Optional.of(store.queries().unfinished(List.of(unfinished.getAsLong()))));
            long until = live.isEmpty() ? parent.storeTime() + UNDOING_PAUSE_MILLIS : Millis.MAX;
            List<Runnable> watches = live.stream().map(watch::open).toList();
            try {
                parent.await(reason, Wake.of(until, List.of(), List.of(), live), seen);
            } finally {
                watches.forEach(Runnable::run);
            }
        }
    }

    /// Notes that another thread than the function's waits for a step.
    public void joinedElsewhere() {
        run.warnings().joinedElsewhere(run.claim());
    }

    public void refuseCancel() throws InterruptedException {
        parent.requireRepeatable("refuseCancel");
        parent.begin("refuseCancel");
        if (!refusesCancel.getAndSet(true)) {
            var _ = parent.history().reach(History.Operation.REFUSE_CANCEL);
        }
        change(store -> store.compensations().refuseCancel(run.runId()));
    }

    private void change(Predicate<DurableStore> accepted) throws InterruptedException {
        parent.journal().storeBeforeChange();
        parent.change(accepted);
        parent.done();
    }

    /// A key that no other call has, also in a store that was restored, and gives out the same numbers again.
    public String idempotencyKey() throws InterruptedException {
        List<CallRow> rows = parent.insisting(store ->
                Optional.of(store.queries().ancestry(run.runId().seq())).filter(all -> !all.isEmpty()));
        // The call that a compensation undoes may be deleted before it.
        int root = IntStream.range(0, rows.size())
                .filter(at -> rows.get(at).parent().isEmpty())
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder(rows.get(root).submitted() + "\n"
                + Names.submittedId(rows.get(root).id()));
        for (CallRow step : rows.subList(root + 1, rows.size())) {
            long continued =
                    parent.insisting(store -> Optional.of(store.continuations().count(step.seq())));
            text.append('\n').append(Names.stepName(step.id())).append(continued == 0 ? "" : "\t" + continued);
        }
        return UUID.nameUUIDFromBytes(text.toString().getBytes(UTF_8)).toString();
    }

    /// Notes that the function has got the failure of a step.
    public void sawFail(long step, Outcome.Failed<?> outcome) {
        failed.add(step, outcome);
        undoing.put(step, outcome.call().function().name());
        parent.journal().sawFail(step, newest.get());
    }

    /// The step whose exception is among the causes of what the function threw.
    OptionalLong causeOf(ThrowableData thrown) {
        return failed.causeOf(thrown);
    }
}
