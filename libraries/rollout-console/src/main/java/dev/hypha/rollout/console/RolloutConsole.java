package dev.hypha.rollout.console;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds rollouts to every console that has this artifact.
public final class RolloutConsole implements ConsolePart.Provider {
    /// For [java.util.ServiceLoader].
    public RolloutConsole() {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        Rollouts rollouts = Rollouts.of(runtime).within(Duration.ofSeconds(3));
        return new Part(rollouts, new PlanRoutes(rollouts, events).routes());
    }

    private static final class Part implements ConsolePart {
        private static final Duration PERIOD = Duration.ofSeconds(2);

        private final List<Route> routes;
        private final BackgroundLoop watcher;
        private volatile List<Finding> findings = List.of();

        Part(Rollouts rollouts, List<Route> routes) {
            this.routes = routes;
            this.watcher = new BackgroundLoop("console-plans", () -> look(rollouts)).start();
        }

        private Duration look(Rollouts rollouts) throws InterruptedException {
            long begun = System.nanoTime();
            try {
                findings = rollouts.list().stream()
                        .flatMap(plan -> finding(plan).stream())
                        .toList();
            } catch (CoordinationException e) {
                findings = List.of(); // coordination has its own findings
            }
            return PERIOD.plusNanos(5 * (System.nanoTime() - begun)); // many tasks take long to read
        }

        private static Optional<Finding> finding(PlanSummary plan) {
            return Stream.of(RolloutState.ROLLBACK_FAILED, RolloutState.FAILED, RolloutState.PAUSED)
                    .filter(state -> plan.tasks().containsKey(state.text()) || plan.state() == state)
                    .findFirst()
                    .map(state -> new Finding(
                            state == RolloutState.PAUSED ? Finding.Severity.UNUSUAL : Finding.Severity.FAILING,
                            "The plan " + plan.name() + " waits for an order",
                            "Its tasks: " + plan.counts() + ".",
                            "plans/" + plan.id()));
        }

        @Override
        public List<Route> routes() {
            return routes;
        }

        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("plans", "Plans", RolloutConsole.class));
        }

        @Override
        public List<Finding> findings() {
            return findings;
        }

        @Override
        public void close() {
            watcher.close();
        }
    }
}
