package seeds;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.hypha.compatibility.WorkflowInput;
import dev.hypha.compatibility.WorkflowInput.Event;
import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Instruction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/// Sends a workflow its events, and records its effects and the answers to these events.
///
/// A workflow that is loaded again reaches its instructions again, so each event remembers that it was sent. Events are
/// sent from other threads, as a workflow's own thread would make them a part of its history.
final class WorkflowRun {
    static final String LIMIT = "seed";
    static final String TOPIC = "topic";
    static final String STEPS = "steps";

    /// The signal that lets a workflow go on which a cancel has not ended.
    static final String GO_ON = "go on";

    private static final Executor AT_ONCE = Thread::startVirtualThread;

    /// The wait has usually begun by then. The result is the same if it has not.
    private static final Executor SOON = CompletableFuture.delayedExecutor(20, MILLISECONDS, AT_ONCE);

    private final WorkflowInput input;
    private final Durable durable;
    private final String root;
    private final Map<String, String> ids = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> sendings = new ConcurrentHashMap<>();
    private final Set<String> refusing = ConcurrentHashMap.newKeySet();
    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private final Set<String> settled = ConcurrentHashMap.newKeySet();
    private final Set<String> handledSignals = ConcurrentHashMap.newKeySet();
    private final Map<String, List<String>> records = new ConcurrentSkipListMap<>();
    private volatile boolean isCancelled;

    WorkflowRun(WorkflowInput input, Durable durable) {
        this.input = input;
        this.durable = durable;
        this.root = input.workflow().name();
    }

    String result() throws InterruptedException {
        Start keyed = Start.NOW.limitedBy(LIMIT, root);
        Submitted<String> call = durable.submit(root, WorkflowsCalls.follow(root, 0, ""), keyed);
        durable.submit(root + " next", WorkflowsCalls.act("the key", "its next call", false), keyed);
        CallState state = Await.value(() -> call.status().state(), CallState::hasEnded);
        // A compensation becomes a call only some time after its workflow has ended.
        Await.until(() -> "the compensations " + stored + " in " + records, () -> settled.containsAll(stored));
        if (state == CallState.FAILED) { // a dead letter keeps its key
            record("cancel of the dead letter", durable.cancel(root));
        }
        Await.until("the end of all calls", () -> unfinishedCalls() == 0);
        sendings.values().forEach(CompletableFuture::join);
        return state
                + (state == CallState.SUCCEEDED ? call.join() : "")
                + records.entrySet().stream()
                        .map(each -> "\n" + each.getKey() + ": " + each.getValue())
                        .collect(Collectors.joining());
    }

    private long unfinishedCalls() {
        return durable.operator().counts().calls().entrySet().stream()
                .filter(each -> !each.getKey().hasEnded())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    List<Instruction> started(String workflow, String id) {
        ids.put(workflow, id);
        return input.workflow()
                .family()
                .filter(each -> each.name().equals(workflow))
                .findFirst()
                .orElseThrow()
                .instructions();
    }

    void did(String doer, String effect) {
        record(input.hasOneOrder() ? "effects" : doer, effect);
    }

    void stores(String compensation) {
        stored.add(compensation);
    }

    /// Some compensations have run, or are not due any more.
    void settles(Collection<String> compensations) {
        settled.addAll(compensations);
    }

    void refuses(String workflow) {
        refusing.add(workflow);
    }

    void hasHandledSignal(String name) {
        handledSignals.add(name);
    }

    /// Whether the cancel comes before an instruction. The workflow must then wait for [#GO_ON].
    boolean cancelsAt(String workflow, String instruction) {
        boolean cancels = eventsAt(instruction).contains(Event.CANCEL);
        if (cancels) {
            once("cancel", SOON, () -> {
                isCancelled = durable.cancel(root);
                record("cancel", isCancelled);
                // Otherwise the signal could overtake the cancel on its way down.
                if (!isCancelled || refusing.stream().anyMatch(each -> instruction.startsWith(each + "."))) {
                    durable.signal(ids.get(workflow), GO_ON, "");
                }
            });
        }
        return cancels;
    }

    /// Sends the events of an instruction, and returns whether one of them comes while it waits.
    boolean reached(String workflow, String instruction) {
        List<Event> events = eventsAt(instruction);
        boolean awaits = events.contains(Event.AWAITED_SIGNAL) || events.contains(Event.AWAITED_MESSAGE);
        if (events.contains(Event.SIGNAL_TO_PARENT)) {
            once(workflow + " is watched", AT_ONCE, () -> signalParentOf(workflow))
                    .join();
        }
        CompletableFuture<Void> sending = once(
                instruction, awaits ? SOON : AT_ONCE, () -> events.forEach(each -> send(each, workflow, instruction)));
        if (!awaits) {
            sending.join();
        }
        return awaits;
    }

    /// An older message may have ended the wait, and the next instruction must not race with the awaited event.
    void passed(String instruction) {
        sendings.get(instruction).join();
    }

    private void signalParentOf(String child) {
        if (!isCancelled) {
            durable.signal(ids.get(child.substring(0, child.lastIndexOf('.'))), child, "");
            Await.until("the parent of " + child, () -> handledSignals.contains(child));
        }
    }

    private void send(Event event, String workflow, String instruction) {
        String id = ids.get(workflow);
        String answers = "answers at " + instruction;
        switch (event) {
            case SIGNAL, AWAITED_SIGNAL ->
                record(
                        answers,
                        durable.signal(
                                id,
                                instruction,
                                "s" + records.getOrDefault(answers, List.of()).size()));
            case MESSAGE, AWAITED_MESSAGE -> record(answers, durable.send(id, TOPIC, instruction, "m" + instruction));
            case REPEATED_MESSAGE -> record(answers, durable.send(id, TOPIC, "repeated", "r" + instruction));
            case SIGNAL_TO_PARENT, CANCEL -> {}
        }
    }

    private List<Event> eventsAt(String instruction) {
        return input.events().getOrDefault(instruction, List.of());
    }

    private CompletableFuture<Void> once(String name, Executor when, Runnable sending) {
        return sendings.computeIfAbsent(name, _ -> CompletableFuture.runAsync(sending, when));
    }

    private void record(String what, Object value) {
        records.computeIfAbsent(what, _ -> new CopyOnWriteArrayList<>()).add(value.toString());
    }
}
