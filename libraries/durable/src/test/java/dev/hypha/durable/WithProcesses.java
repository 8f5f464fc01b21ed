package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// The base of scenarios whose workers are processes. The test is their client, without the database unless it says
/// so.
abstract class WithProcesses {

    static final List<String> NAMES = List.of("a", "b", "c");

    @TempDir
    Path folder;

    TestDatabase database;
    final Map<String, String> keys = new HashMap<>();
    final Map<String, ChildJvm> workers = new LinkedHashMap<>();
    private final List<ClusterRuntime> clients = new ArrayList<>();
    private final Map<String, String> endpoints = new LinkedHashMap<>();

    @BeforeEach
    final void prepare() throws Exception {
        database = TestDatabase.postgres();
        keys.put("durable.lease", Trial.FULL ? "15s" : "6s");
        NAMES.forEach(name -> endpoints.put(name, "unix:" + folder.resolve(name)));
    }

    @AfterEach
    final void end() {
        workers.values().forEach(ChildJvm::close);
        clients.forEach(ClusterRuntime::kill);
    }

    static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    void start(String... names) throws IOException {
        start("current", Map.of(), names);
    }

    void start(String version, Map<String, String> variables, String... names) throws IOException {
        for (String name : names) {
            Map<String, String> all = new TreeMap<>(database.keys());
            all.putAll(keys);
            all.putAll(Map.of("node", name, "listen", endpoints.get(name), "fencing", "off"));
            all.put("peers", String.join(",", endpoints.values()));
            Path file = Files.write(
                    folder.resolve(name + ".properties"),
                    all.entrySet().stream().map(Object::toString).toList());
            workers.put(
                    name,
                    JvmCommand.of(Errands.class, file.toString())
                            // The folder, because SQLite unpacks its library, which a killed process leaves behind.
                            .options("-Dfolder=" + folder, "-Dorg.sqlite.tmpdir=" + folder, "-Dversion=" + version)
                            .options("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                            .variables(variables)
                            .start());
        }
        Stream.of(names).forEach(name -> workers.get(name).await("ready at"));
    }

    void killAll() {
        workers.values().forEach(each -> each.process().toHandle().destroyForcibly());
        workers.values().forEach(ChildJvm::kill);
    }

    ClusterRuntime clientRuntime() {
        ClusterRuntime client = ClusterRuntime.builder()
                .client()
                .functions(new ErrandsCatalogue())
                .peers(endpoints.values().toArray(String[]::new))
                .connectInBackground()
                .start();
        clients.add(client);
        return client;
    }

    /// A client that goes through the workers.
    Durable client() {
        ClusterRuntime client = clientRuntime();
        Await.until(() -> NodeBridge.of(client).peers().size() == workers.size());
        return Durable.of(client);
    }

    Durable clientOf(TestDatabase own) {
        return Durable.start(clientRuntime(), DurableOptions.of(own.keys()));
    }

    /// Repeats a request while the store or the workers are away, as an application would.
    static <T> T insisting(Supplier<T> request) {
        return Await.value(
                        () -> {
                            try {
                                return Optional.of(request.get());
                            } catch (DurableException e) {
                                assertEquals("HYP-DUR-002", e.code(), e.getMessage());
                                return Optional.<T>empty();
                            }
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    /// Submits many calls in one transaction.
    void submitAll(Durable durable, int count, BiConsumer<Submitter, Integer> each) throws SQLException {
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            IntStream.range(0, count).forEach(i -> each.accept(durable.in(connection), i));
            connection.commit();
        }
    }

    List<String> journal() throws IOException {
        Path file = folder.resolve("journal");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    Map<String, Long> starts() throws IOException {
        return journal().stream().collect(Collectors.groupingBy(line -> line, Collectors.counting()));
    }

    void advance(Duration time) {
        try (DurableStore store = database.open()) {
            store.advanceClock(time);
        }
    }

    /// Waits for a number of rows as long as their number changes.
    void awaitCount(String rows, long wanted) throws Exception {
        for (long count = database.count(rows); count != wanted; count = database.count(rows)) {
            long last = count;
            Thread.sleep(100); // each look takes processor time from the workers
            Await.until(
                    () -> wanted + " rows of " + rows + ", but there are " + last + "\n"
                            + workers.values().stream().map(ChildJvm::output).toList(),
                    () -> database.count(rows) != last);
        }
    }
}
