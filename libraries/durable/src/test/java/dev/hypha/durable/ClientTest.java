package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.durable.WithWorkers.assertRefused;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.internal.TestClock;
import dev.hypha.security.Access;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Identity;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Nodes of a cluster: a client without the database, the policy, and workers with different stores.
@Timeout(180)
class ClientTest {
    @TempDir
    Path folder;

    private final Scripts scripts = new Scripts();
    private final List<ClusterRuntime> nodes = new ArrayList<>();
    private final Set<String> forbidden = ConcurrentHashMap.newKeySet();

    @AfterEach
    void kill() {
        nodes.forEach(ClusterRuntime::kill);
    }

    private ClusterRuntime start(String name, String keys) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".properties"), "fencing=off\nnode=" + name + "\n" + keys);
        ClusterRuntimeBuilder builder = ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .functions(new ScriptsCatalogue())
                .bind(Scripts.class, scripts)
                .connectTimeout(ofMinutes(2))
                .authorizer(this::decide);
        nodes.forEach(each -> each.endpoint().ifPresent(endpoint -> builder.peers(List.of(endpoint))));
        nodes.add(builder.start());
        return nodes.getLast();
    }

    private Authorizer.Decision decide(Access access) {
        boolean denied = forbidden.contains(access.permission().text() + " " + access.function())
                || forbidden.contains(access.permission().text())
                || forbidden.contains(access.caller().uri());
        return denied ? Authorizer.Decision.deny("test") : Authorizer.Decision.ALLOWED;
    }

    private ClusterRuntime worker(String name, String file) throws IOException {
        return start(name, "listen=tcp://127.0.0.1:0\ndurable.lease=1h\ndurable.path=" + folder.resolve(file));
    }

    private Durable client() throws IOException {
        return Durable.of(start("client", "client=true\ndurable.path=" + folder.resolve("ignored.db")));
    }

    @Test
    void aClientDoesEverythingThroughAWorkerThatHasTheStore() throws Exception {
        start("bare", "listen=tcp://127.0.0.1:0");
        Durable client = client();
        assertRefused("HYP-DUR-001", () -> client.operator().counts());
        ClusterRuntime worker = worker("a", "calls.db");
        Await.until(() -> NodeBridge.of(nodes.get(1)).peers().size() == 2);

        client.limit("l", Limit.running(1).starts(5, ofSeconds(1)));
        client.schedule("yearly", Cron.of("0 0 29 2 *", ZoneId.of("Europe/Berlin")), once("report"));
        scripts.define(
                "parent",
                () -> Durable.current().step("s", once("step")).join() + " by "
                        + Durable.current().await("go", String.class, ofDays(1)).orElseThrow());
        Submitted<String> parent = client.submit("id", repeatable("parent"), Start.NOW.limitedBy("l", "k"));
        assertTrue(client.signal("id", "go", "ann"));
        assertEquals("step done by ann", parent.join());
        assertRefused("HYP-DUR-003", () -> client.submit("id", repeatable("other")));
        assertEquals(
                "step done by ann",
                client.find("id", String.class).orElseThrow().join());

        DurableOperator remote = client.operator();
        DurableOperator local = Durable.of(worker).operator();
        assertEquals(local.describe("id"), remote.describe("id"));
        assertEquals(List.of("hypha:local"), remote.describe("id").orElseThrow().callers());
        assertEquals(local.list(CallQuery.ALL), remote.list(CallQuery.ALL));
        assertEquals(local.counts().calls(), remote.counts().calls());
        assertEquals(local.schedules(), remote.schedules());
        assertEquals(local.limits(), remote.limits());
        assertTrue(remote.pause("f"));
        assertEquals(List.of("f"), remote.paused());
        assertTrue(client.unschedule("yearly"));
        assertRefused("HYP-DUR-008", parent::retry);
        assertFalse(parent.cancel());
        remote.delete("id");
        assertEquals(Optional.empty(), remote.describe("id"));

        try (Connection connection =
                TestDatabase.sqlite(folder.resolve("calls.db")).source().getConnection()) {
            assertEquals(
                    "a done", client.in(connection).submit("joined", once("a")).join());
        }
        assertFalse(Files.exists(folder.resolve("ignored.db")));
    }

    @Test
    void aWithdrawnRightDeniesTheWaitingCallAndHidesItsFunction() throws Exception {
        ClusterRuntime worker = worker("a", "calls.db");
        Durable own = Durable.of(worker);
        Durable client = client();
        forbidden.addAll(List.of("cancel", "read-state", "administer"));
        Submitted<String> waiting = client.submit("waiting", once("a"), Start.after(ofDays(1)));
        assertTrue(client.submit("mine", once("a"), Start.after(ofDays(1))).cancel());
        own.submit("foreign", repeatable("a"), Start.after(ofDays(9)));
        assertRefused("HYP-AUTH-001", () -> client.operator().cancel("foreign"));

        forbidden.add("call test.once");
        for (Executable each : List.<Executable>of(
                waiting::status,
                waiting::join,
                waiting::cancel,
                waiting::retry,
                () -> client.find("waiting", String.class),
                () -> client.signal("waiting", "go", 1),
                () -> client.submit("new", once("a")),
                () -> client.submit("waiting", repeatable("a")),
                () -> client.schedule("s", Cron.of("* * * * *", ZoneOffset.UTC), once("a")),
                () -> client.limit("l", Limit.NONE),
                () -> client.operator().pause("*"),
                () -> client.operator().delete("mine"),
                () -> client.operator().counts())) {
            assertRefused("HYP-AUTH-001", each);
        }
        assertEquals(
                List.of("foreign"),
                client.operator().list(CallQuery.ALL).calls().stream()
                        .map(CallStatus::id)
                        .toList());
        forbidden.add("hypha:user/eve");
        assertRefused(
                "HYP-AUTH-001",
                () -> client.operator().onBehalfOf(Identity.ofUser("eve")).describe("foreign"));

        TestClock.advance(worker, ofDays(1));
        Outcome<String> outcome =
                own.find("waiting", String.class).orElseThrow().outcome();
        assertInstanceOf(
                Failure.Denied.class,
                assertInstanceOf(Outcome.Failed.class, outcome).failure());
        assertEquals(List.of(), scripts.starts());
    }

    @Test
    void aWorkerOrClientWithAnotherStoreIsRefused() throws Exception {
        Durable first = Durable.of(worker("a", "calls.db"));
        first.submit("id", once("a")).join();
        Durable second = Durable.of(worker("b", "other.db"));
        Durable client =
                Durable.start(start("client", "client=true"), DurableOptions.sqlite(folder.resolve("third.db")));
        for (Durable each : List.of(second, client)) {
            assertHas(Await.value(() -> refusalOf(each), message -> message.startsWith("HYP-DUR-011")), "than node a");
        }
        assertRefused("HYP-DUR-011", () -> second.submit("lost", once("a")));
        assertEquals("b done", first.submit("kept", once("b")).join());
    }

    private static String refusalOf(Durable durable) {
        try {
            return durable.operator().paused().toString();
        } catch (DurableException e) {
            return e.getMessage();
        }
    }

    @Test
    void wrongKeysAreRefusedWithoutShowingSecrets() {
        Map<String, String> problems = Map.of(
                "durable.url=jdbc:postgresql://h/db?password=sesame", "must have no user and no password",
                "durable.url=jdbc:mysql://h/db", "must be jdbc:postgresql:",
                "durable.url=jdbc:postgresql://h/db\ndurable.path=a.db", "together with durable.url",
                "durable.path=a.db\ndurable.username=ann", "needs durable.url",
                "durable.path=a.db\ndurable.lease=10ms", "from 1s to 1d",
                "durable.path=a.db\ndurable.concurrency=-1", "from 0 to",
                "durable.path=a.db\ndurable.retention=0s", "at least 1m");
        problems.forEach((keys, problem) -> {
            String message = assertThrows(IllegalArgumentException.class, () -> start("a", "mode=local\n" + keys))
                    .getMessage();
            assertHas(message, problem);
            assertFalse(message.contains("sesame"), message);
            Map<String, String> given = keys.lines()
                    .map(line -> line.split("=", 2))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
            assertHas(assertRefused("HYP-DUR-020", () -> DurableOptions.of(given)), problem);
        });
    }

    @Test
    void aPathIsAllThatALocalRuntimeNeeds() throws Exception {
        Path file = Files.writeString(
                folder.resolve("local.properties"),
                "mode=local\nlocal.nodes=2\ndurable.path=" + folder.resolve("a/b.db"));
        try (DistributedRuntime runtime = DistributedRuntime.open(file)) {
            DurableOperator operator = Durable.of(runtime).operator();
            Await.until(() -> operator.counts().workers().equals(List.of("node-1", "node-2")));
        }
    }
}
