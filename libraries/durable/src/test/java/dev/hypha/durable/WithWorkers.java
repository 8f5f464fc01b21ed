package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.durable.internal.TestClock;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.SqlDump;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// The base of tests that run calls on local nodes. Leases are long, so that only the test ends them.
abstract class WithWorkers {
    static final Duration FOR_EVER = ofDays(1_000);

    @TempDir
    Path folder;

    final Scripts scripts = new Scripts();
    private final List<LocalRuntime> started = new ArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    TestDatabase database;
    LocalRuntime runtime;
    Durable durable;
    long waitingBytes = Long.MAX_VALUE;
    UnaryOperator<DurableOptions> settings = given -> given;

    TestDatabase newDatabase() throws Exception {
        return TestDatabase.sqlite(folder.resolve("calls.db"));
    }

    @BeforeEach
    final void createDatabase() throws Exception {
        database = newDatabase();
    }

    @AfterEach
    final void endTest() throws Exception {
        killAll();
        if (database != null) { // it is null if it could not be made
            database.refuseConnections();
        }
    }

    private void killAll() throws Exception {
        started.forEach(WithWorkers::kill);
        for (AutoCloseable each : resources) {
            each.close();
        }
    }

    private static void kill(LocalRuntime runtime) {
        runtime.nodes().forEach(node -> runtime.kill(node.id()));
        runtime.close();
    }

    void start() {
        start(4, _ -> {});
    }

    void start(int concurrency, Consumer<LocalRuntimeBuilder> more) {
        LocalRuntimeBuilder builder = LocalRuntime.builder()
                .functions(new ScriptsCatalogue(), new BankCatalogue(), new ReportsCatalogue())
                .bind(Scripts.class, scripts);
        more.accept(builder);
        runtime = builder.start();
        started.add(runtime);
        durable = Durable.start(
                runtime,
                settings.apply(options())
                        .waitingBytes(waitingBytes)
                        .concurrency(concurrency)
                        .lease(ofHours(1)));
    }

    DurableOptions options() {
        if (database.isSqlite()) {
            return DurableOptions.dataSource(database.source());
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(database.reusing());
        pool.setMinimumIdle(0);
        pool.setAutoCommit(false); // as many applications have it
        resources.add(pool);
        return DurableOptions.dataSource(pool);
    }

    /// Kills the nodes, lets their leases expire, and starts a new one.
    void crashAndRestart() throws SQLException {
        kill(runtime);
        database.sql("DELETE FROM $leases");
        start();
    }

    /// Drains the nodes, and starts a new one.
    void deploy() {
        runtime.close();
        start();
    }

    /// Submits a parent whose id is also the name of its script.
    Submitted<String> submitParent(String id, Callable<String> body) {
        scripts.define(id, body);
        return durable.submit(id, ScriptsCalls.repeatable(id));
    }

    static String step(String name) throws InterruptedException {
        return Durable.current().step(name, ScriptsCalls.once(name)).join();
    }

    static String signal(String name) throws InterruptedException {
        return Durable.current().await(name, String.class, FOR_EVER).orElseThrow();
    }

    void awaitParked(int count) {
        Await.until(() -> database.count("$queue WHERE state = 'ready' AND waiting IS NOT NULL") == count);
    }

    /// Waits until a parent is in a wait, and has left memory if it must.
    void awaitRest(String id, String reason) {
        awaitReason(id, reason);
        Await.until(() -> waitingBytes > 0
                || database.count("$queue JOIN $calls USING (seq) WHERE state = 'ready' AND id = '" + id + "'") == 1);
    }

    /// Writes the store as a script, as a crash leaves it.
    void killAndDump(Path file) throws Exception {
        killAll();
        try (Connection connection = database.source().getConnection()) {
            Files.write(file, SqlDump.of(connection));
        }
    }

    /// Fills a new store from such a script, whose leases have expired.
    void restore(Path fixture) throws Exception {
        if (fixture.toString().endsWith("postgres.sql")) {
            database = TestDatabase.postgres();
        }
        try (Connection connection = database.source().getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (String line : Files.readAllLines(fixture)) {
                statement.execute(line);
            }
            statement.execute("DELETE FROM hypha_durable_leases");
            // With the writer's offset, the time of the store would depend on the age of the fixture.
            statement.execute("UPDATE hypha_durable_meta SET clock_offset = 0");
            connection.commit();
        }
    }

    void setClock(Instant time) {
        try (DurableStore store = database.open()) {
            store.advanceClock(Duration.between(store.advanceClock(Duration.ZERO), time));
        }
    }

    /// Makes a function wait until the latch is opened, or it is stopped.
    CountDownLatch hold(String name) {
        CountDownLatch gate = new CountDownLatch(1);
        scripts.define(name, () -> {
            gate.await();
            return name + " done";
        });
        return gate;
    }

    void failAlways(String name) {
        scripts.define(name, () -> {
            throw new IllegalStateException(name + " is broken");
        });
    }

    void awaitStarts(String name, int count) {
        Await.until(
                () -> count + " starts of " + name + " in " + scripts.starts(), () -> scripts.starts(name) >= count);
    }

    DurableOperator.Details describe(String id) {
        return durable.operator().describe(id).orElseThrow();
    }

    List<String> timeline(String id) {
        return durable.operator().timeline(id).activities().stream()
                .map(it -> it.kind() + " " + it.name() + " " + it.state())
                .toList();
    }

    CallStatus awaitState(String id, CallState state) {
        return Await.value(() -> describe(id).status(), status -> status.state() == state);
    }

    void awaitReason(String id, String part) {
        var _ = Await.value(() -> describe(id).status().reason(), reason -> reason.contains(part));
    }

    void advance(Duration time) {
        var _ = TestClock.advance(runtime, time);
    }

    String join(String id) throws InterruptedException {
        return durable.find(id, String.class).orElseThrow().join();
    }

    Failure failureOf(String id) throws InterruptedException {
        Outcome<Object> outcome = durable.find(id, Object.class).orElseThrow().outcome();
        return assertInstanceOf(Outcome.Failed.class, outcome).failure();
    }

    /// Runs a call to its end, which shows that the worker has had its turn.
    void passTurn() throws InterruptedException {
        durable.submit(UUID.randomUUID().toString(), ScriptsCalls.fill(0).priority(-100))
                .join();
    }

    static String assertRefused(String code, Executable request) {
        DurableException refusal = assertThrows(DurableException.class, request);
        assertEquals(code, refusal.code(), refusal.getMessage());
        return refusal.getMessage();
    }
}
