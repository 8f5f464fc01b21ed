package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.Schema;
import dev.hypha.durable.internal.worker.RestartCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the test kit, the Spring Boot starter and the commands need beyond the API.
public final class DurableHooks {
    private DurableHooks() {}

    /// Restarts the parents of some nodes after each operation, and collects where they act differently.
    public static final class Restarts {
        private final RestartCheck check = new RestartCheck();

        public void addTo(DistributedRuntime node) {
            DurableService.of(node).checkRestarts(check);
        }

        public List<String> findings() {
            return check.findings();
        }
    }

    /// See [TestClock].
    public static Instant advanceClock(DistributedRuntime node, Duration by) {
        return TestClock.advance(node, by);
    }

    /// See [TestClock].
    public static Optional<Duration> idleTime(DistributedRuntime node) {
        return TestClock.idleTime(node);
    }

    /// Whether a problem of the store is that the application has another kind of database.
    public static boolean isOfOtherDatabase(DurableException problem) {
        return Errors.isUnsupported(problem);
    }

    /// Why a node cannot use its store now.
    public static Optional<DurableException> storeProblem(DistributedRuntime node) {
        return DurableService.of(node).storeProblem();
    }

    /// Checks the name of a schedule before there is a store.
    public static String scheduleName(String name) {
        return Names.word("its name", name);
    }

    /// The tables as SQL for PostgreSQL, with the rights of some roles.
    public static String schema(List<String> roles) {
        return Schema.script(roles);
    }
}
