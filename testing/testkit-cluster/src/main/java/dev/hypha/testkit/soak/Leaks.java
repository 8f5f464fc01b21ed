package dev.hypha.testkit.soak;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.internal.mix.Checker;
import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds what the nodes of a cluster hold for calls. At rest, all of that has leaked.
interface Leaks {
    /// For nodes that also have other work, and so never rest.
    Leaks UNCHECKED = List::of;

    int TASKS_SHOWN_MAX = 3;

    List<Violation> find() throws InterruptedException;

    /// Reads nodes of this JVM.
    static List<Violation> of(DistributedRuntime client, Collection<? extends DistributedRuntime> workers) {
        return Stream.concat(Stream.of(client), workers.stream())
                .flatMap(node -> of(node).stream())
                .toList();
    }

    private static List<Violation> of(DistributedRuntime node) {
        Map<String, Long> held = NodeBridge.of(node).held();
        return held.isEmpty()
                ? List.of()
                : Checker.checkHeld(
                        node.self().id() + ", with the tasks "
                                + ((ClusterRuntime) node)
                                        .tasks().stream().limit(TASKS_SHOWN_MAX).toList() + ",",
                        held);
    }

    /// Reads a client, and asks workers that each have their own process.
    static List<Violation> ofProcesses(DistributedRuntime client, List<String> workers) throws InterruptedException {
        List<Violation> found = new ArrayList<>(of(client, List.of()));
        try {
            for (String worker : workers) {
                var _ = ask(client, worker, HeldReadingsCalls.readSoon());
            }
            Thread.sleep(HeldReadings.DELAY.multipliedBy(3));
            for (String worker : workers) {
                found.addAll(Checker.checkHeld(worker, ask(client, worker, HeldReadingsCalls.lastReading())));
            }
        } catch (CallFailedException e) {
            found.add(new Violation(Invariant.NOTHING_HELD, "a worker does not answer", e.toString()));
        }
        return found;
    }

    private static <R> R ask(DistributedRuntime client, String worker, Call<R> call) throws InterruptedException {
        return client.spawn(call.on(Placement.onNode(new NodeId(worker))).within(Duration.ofSeconds(10)))
                .join();
    }
}
