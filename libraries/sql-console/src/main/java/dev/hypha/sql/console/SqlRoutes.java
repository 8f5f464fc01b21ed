package dev.hypha.sql.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.Progress;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Route;
import dev.hypha.security.Access;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.spi.internal.Iterables;
import dev.hypha.sql.Column;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.SqlValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The routes that run queries on behalf of users, and that follow and cancel them.
final class SqlRoutes {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);
    private static final long ROWS = 1_000;
    private static final long ROWS_MAX = 100_000;
    private static final int RUNNING_MAX = 64;

    private final ClusterRuntime runtime;
    private final Map<Key, Running> running = new ConcurrentHashMap<>();

    /// @param parameters texts, numbers, booleans, null, or lists of these
    /// @param limit the most rows to return
    /// @param id chosen by the sender, to follow or cancel the query
    record SqlRequest(
            String query,
            Optional<JsonNode> parameters,
            Optional<Boolean> strict,
            Optional<Long> limit,
            Optional<Duration> timeoutSeconds,
            Optional<String> id) {}

    record SqlAnswer(
            List<Column> columns,
            List<List<JsonNode>> rows,
            boolean truncated,
            boolean complete,
            List<SqlReport.Missing> missing,
            List<String> notes,
            List<SqlStep> steps) {}

    record SqlStep(String node, String work, long rows, long bytes, Duration timeSeconds) {}

    record SqlQueries(List<SqlProgress> queries) {}

    record SqlProgress(String id, String message, long done, long total) {}

    record SqlId(String id) {}

    private record Key(Identity user, String id) {}

    private record Running(FutureTask<SqlResult> task, AtomicReference<Progress> progress) {}

    SqlRoutes(ClusterRuntime runtime) {
        this.runtime = runtime;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/sql", "Runs one SELECT with the rights of the user, and waits for its rows.")
                        .forAnyUser()
                        .body(SqlRequest.class)
                        .answers(SqlAnswer.class, this::query),
                Route.get("/sql/running", "Lists the user's own queries that run, with their progress.")
                        .forAnyUser()
                        .answers(SqlQueries.class, this::list),
                Route.post("/sql/cancel", "Cancels one of the user's own queries.")
                        .forAnyUser()
                        .body(SqlId.class)
                        .answers(SqlId.class, this::cancel));
    }

    private SqlAnswer query(ApiRequest request) throws InterruptedException {
        ConsoleRequester user = new ConsoleRequester(request.user());
        // Each table checks its own rights, but a query without tables also takes processors.
        if (user.denial(Permission.CALL, "dev.hypha.sql.fragment").isPresent()) {
            request.user().require(Permission.READ_STATE, Access.SOME_FUNCTION);
        }
        SqlRequest wish = request.body(SqlRequest.class);
        AtomicReference<Progress> progress = new AtomicReference<>(Progress.NONE);
        Running query = new Running(
                new FutureTask<>(() -> new ConsoleTables(request)
                        .addTo(termsOf(wish))
                        .onBehalfOf(user)
                        .reporting(progress::set)
                        .query(wish.query(), parametersOf(wish).toArray())),
                progress);
        Key key = new Key(
                user.identity(), wish.id().orElseGet(() -> UUID.randomUUID().toString()));
        if (running.size() >= RUNNING_MAX) {
            throw ApiException.Kind.TOO_MANY.because(
                    RUNNING_MAX + " queries run or wait; try again when some have ended");
        } else if (running.putIfAbsent(key, query) != null) {
            throw ApiException.Kind.CONFLICT.because(
                    "a query with the id '" + key.id + "' is running; choose another id");
        }
        try {
            Thread.ofVirtual().name("console-sql").start(query.task);
            return answerOf(query.task.get());
        } catch (CancellationException e) {
            throw ApiException.Kind.CONFLICT.because("the query was cancelled");
        } catch (ExecutionException e) {
            throw translated(e);
        } finally {
            query.task.cancel(true);
            running.remove(key);
        }
    }

    private Sql termsOf(SqlRequest wish) {
        Duration timeout = wish.timeoutSeconds().orElse(TIMEOUT);
        long rows = wish.limit().orElse(ROWS);
        if (!timeout.isPositive() || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw ApiException.Kind.INVALID.because("timeoutSeconds is above 0 and at most " + TIMEOUT_MAX.toSeconds()
                    + ", was " + timeout.toSeconds());
        } else if (rows < 1 || rows > ROWS_MAX) {
            throw ApiException.Kind.INVALID.because(
                    "limit is from 1 to " + ROWS_MAX + ", was " + rows + "; 'hypha sql -o csv' has no limit");
        }
        Sql sql = Sql.of(runtime).within(timeout).limitedTo(rows);
        return wish.strict().orElse(false) ? sql.strict() : sql;
    }

    private static List<?> parametersOf(SqlRequest wish) {
        return switch (wish.parameters().map(SqlRoutes::plain).orElse(List.of())) {
            case List<?> values -> values;
            default -> throw ApiException.Kind.INVALID.because("parameters is a list, in brackets");
        };
    }

    private static @Nullable Object plain(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL -> null;
            case STRING -> value.textValue();
            case BOOLEAN -> value.booleanValue();
            case NUMBER -> value.numberValue();
            case ARRAY ->
                Iterables.stream(value).<@Nullable Object>map(SqlRoutes::plain).toList();
            default ->
                throw ApiException.Kind.INVALID.because(
                        "parameters is a list of texts, numbers, booleans, null, or lists of these");
        };
    }

    private static SqlAnswer answerOf(SqlResult result) {
        SqlReport report = result.report();
        return new SqlAnswer(
                result.columns(),
                result.rows().stream()
                        .map(row -> row.stream().map(SqlValues::json).toList())
                        .toList(),
                report.truncated(),
                report.isComplete(),
                report.missing(),
                report.notes(),
                report.steps().stream()
                        .map(it -> new SqlStep(it.node(), it.work(), it.rows(), it.bytes(), it.time()))
                        .toList());
    }

    private static RuntimeException translated(ExecutionException failure) {
        if (failure.getCause() instanceof SqlException refusal) {
            ApiException.Kind kind = switch (refusal.kind()) {
                case WRONG, REFUSED, FILE, MAPPING -> ApiException.Kind.INVALID;
                case DENIED -> ApiException.Kind.DENIED;
                case TOO_LARGE -> ApiException.Kind.TOO_LARGE;
                case TIMED_OUT, INCOMPLETE, ENGINE -> ApiException.Kind.UNAVAILABLE;
            };
            return kind.because(String.valueOf(refusal.getMessage()));
        }
        return failure.getCause() instanceof RuntimeException known ? known : new IllegalStateException(failure);
    }

    private SqlQueries list(ApiRequest request) {
        List<SqlProgress> own = new ArrayList<>();
        running.forEach((key, query) -> {
            Progress now = Objects.requireNonNull(query.progress.get());
            if (key.user.equals(request.user().identity())) {
                own.add(new SqlProgress(key.id, now.message(), now.done(), now.total()));
            }
        });
        return new SqlQueries(own);
    }

    private SqlId cancel(ApiRequest request) {
        SqlId id = request.body(SqlId.class);
        @Nullable Running query = running.get(new Key(request.user().identity(), id.id()));
        if (query == null) {
            throw ApiException.Kind.NOT_FOUND.because(
                    "you have no query '" + id.id() + "' that runs; GET /sql/running lists them");
        }
        query.task.cancel(true);
        return id;
    }
}
