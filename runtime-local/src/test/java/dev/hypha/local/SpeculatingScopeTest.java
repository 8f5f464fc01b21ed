package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.testkit.Probe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a scope that speculates shows to listeners, stores, and gives to a copy.
class SpeculatingScopeTest {
    private static final int QUICK_CALLS = 7;

    private final Probe probe = Probe.create();
    private final Probe events = Probe.create();

    /// The first run of a slow call hangs. Returns whether the run has a deadline.
    @DistributedFunction(idempotent = true)
    static boolean work(String probe, int input) throws InterruptedException {
        if (input == QUICK_CALLS && isFirstRun(Probe.named(probe))) {
            Probe.named(probe).awaitOpen();
        }
        return TaskContext.current().remaining().isPresent();
    }

    private static synchronized boolean isFirstRun(Probe probe) {
        probe.mark("run");
        return probe.count("run") == 1;
    }

    private final class Ends implements RuntimeListener, CallListener {
        @Override
        public CallListener callSpawned(NodeId caller, JoinHandle<?> call) {
            events.mark("spawned");
            return this;
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure) {
            events.mark(kind.name());
        }
    }

    @Test
    void aCopyHasTheDeadlineIsRememberedAndIsNoFurtherCall(@TempDir Path folder) {
        List<Integer> inputs = IntStream.rangeClosed(0, QUICK_CALLS).boxed().toList();
        try (LocalRuntime runtime =
                LocalRuntime.builder().nodes(2).listener(new Ends()).start()) {
            for (int remembered : List.of(0, inputs.size())) {
                try (JoinScope<Boolean> scope = runtime.<Boolean>scope(1)
                        .within(Duration.ofHours(1))
                        .remember(folder)
                        .speculate()) {
                    scope.each(inputs, input -> SpeculatingScopeTestCalls.work(probe.name(), input))
                            .forEach(outcome -> assertTrue(outcome.orThrow()));
                    assertEquals(remembered, scope.remembered());
                }
            }
        }
        assertEquals(2, probe.count("run"));
        assertEquals(inputs.size(), events.count("SUCCEEDED"));
        assertEquals(2 * inputs.size(), events.marks().size(), events.marks()::toString);
    }
}
