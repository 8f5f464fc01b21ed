package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.Schema;
import dev.hypha.durable.internal.worker.RestartCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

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

    /// Whether a node's requests join the transactions of a framework.
    public static boolean joins(DistributedRuntime node) {
        return DurableService.of(node).transactions().isPresent();
    }

    /// Lets them do that from now on.
    public static void join(DistributedRuntime node, DurableOptions.Transactions transactions) {
        DurableService.of(node).join(transactions);
    }

    /// Whether a node has its own store, in the database of a data source.
    public static boolean isStoredIn(DistributedRuntime node, DataSource source) {
        DurableService service = DurableService.of(node);
        if (!service.hasStore()) {
            return false;
        }
        try (Connection connection = source.getConnection()) {
            service.storeOn(connection).check(false);
            return true;
        } catch (SQLException | RuntimeException e) {
            return false;
        }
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
