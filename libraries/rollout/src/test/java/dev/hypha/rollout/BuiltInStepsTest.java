package dev.hypha.rollout;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.rollout.spi.Stage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuiltInStepsTest extends LocalDriver {
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    private final AtomicInteger polls = new AtomicInteger();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private HttpServer server;
    private String base;

    @DistributedFunction(idempotent = true)
    static void migrate(String key, int to) {
        CALLS.add("up " + to + " " + key);
    }

    @DistributedFunction(idempotent = true)
    static void revert(String key, int to) {
        CALLS.add("down " + to + " " + key);
    }

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            String kind = exchange.getRequestURI().getPath().replace("/info", "");
            boolean fresh = switch (kind) {
                case "/tenth" -> polls.incrementAndGet() >= 10;
                case "/eleventh" -> polls.incrementAndGet() >= 11;
                case "/hangs" -> ended.join();
                default -> kind.startsWith("/new");
            };
            answer(
                    exchange,
                    kind.equals("/down") ? 503 : 200,
                    "{\"build\": {\"version\": " + (fresh ? "1.10" : "1.1") + "}}");
        });
        server.start();
        base = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @AfterEach
    void stopServing() {
        ended.complete(true);
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new tenth      | 30s  | COMPLETED | 2 of 2 healthy at poll 10 of 10
            eleventh       | 30s  | FAILED    | 0 of 1 healthy at poll 10 of 10
            new1 new2 down | 30s  | FAILED    | 2 of 3 healthy
            old            | 30s  | FAILED    | it has version 1.1, not 1.10
            hangs          | 20ms | FAILED    | no answer within 20 ms
            ''             | 30s  | FAILED    | health.instances is empty
            """)
    void healthNeedsAllInstancesWithTheNewVersion(String instances, String timeout, RolloutState state, String text)
            throws Exception {
        Plan plan = Plan.named("p")
                .tenant("a")
                .setting("version", "1.10")
                .setting("health.path", "info")
                .setting("health.version-key", "build.version")
                .setting(
                        "health.instances",
                        Stream.of(instances.split(" "))
                                .filter(each -> !each.isEmpty())
                                .map(each -> base + "/" + each + "/")
                                .toList())
                .stage(Stage.named("s")
                        .step("probe", Map.of("label", "x"))
                        .checking(Map.of("interval", "1ms", "timeout", timeout)))
                .build();
        assertHas(assertEnds(state, rollouts.submit(plan)).toString(), text);
    }

    @Test
    void healthIsAlsoAStepWithTheDefaultsOfTheCheck() throws Exception {
        Stage stage = Stage.named("s")
                .step(
                        "wait-for-health",
                        Map.of("instances", base + "/down", "path", "/info", "tries", 1, "timeout", "30s"));
        assertHas(
                assertEnds(
                                RolloutState.FAILED,
                                rollouts.submit(
                                        stages(0).tenant("a").stage(stage).build()))
                        .detail(),
                "status 503");
        assertHas(
                rollouts.preview(Plan.named("p")
                                .tenant("a")
                                .stage(stage.checking(Map.of("instances", base)))
                                .build())
                        .toString(),
                "up to 10 polls, 3000 ms apart");
    }

    @Test
    void functionIsCalledWithTheKeyAndUndone() throws Exception {
        String owner = getClass().getName();
        Rollout rollout = rollouts.submit(stages(0)
                .tenant("a")
                .stage(Stage.named("s")
                        .step(
                                "call",
                                Map.of(
                                        "function",
                                        owner + ".migrate",
                                        "undo",
                                        owner + ".revert",
                                        "arguments",
                                        Map.of("key", "${step.key}", "to", 7))))
                .build());
        assertEnds(RolloutState.COMPLETED, rollout);
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals(List.of("up 7 " + rollout.id() + "/a/1/1.1", "down 7 " + rollout.id() + "/a/2/1.1"), CALLS);
    }

    @Test
    void newDocumentOverHttpIsDeletedAgainEvenIfTheServiceReformatsIt() throws Exception {
        Files.writeString(folder.resolve("token"), "\uFEFFsecret\r\n");
        AtomicReference<String> document = new AtomicReference<>("");
        server.createContext("/config.json", exchange -> {
            if (!List.of("Bearer secret").equals(exchange.getRequestHeaders().get("Authorization"))) {
                answer(exchange, 401, "");
            } else if (exchange.getRequestMethod().equals("GET")) {
                answer(exchange, document.get().isEmpty() ? 404 : 200, document.get());
            } else {
                document.set(new String(exchange.getRequestBody().readAllBytes(), UTF_8).replaceAll("\\s", ""));
                answer(exchange, 200, "");
            }
        });
        Rollout rollout = rollouts.submit(stages(0)
                .tenant("a")
                .stage(Stage.named("s")
                        .step("set-configuration", Map.of("target", base + "/config.json", "set", Map.of("a.b", "\""))))
                .build());
        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals("{\"a\":{\"b\":\"\\\"\"}}", document.get());
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals("", document.get());
    }

    private static Plan checking(String health) {
        return new Plan("""
                name: p
                settings: {health: {interval: 1ms, timeout: 60s, %s}}
                stages: [{name: s, steps: [{type: probe, label: x}]}]
                tenants: a
                """.formatted(health));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            503 503 200 503         | successes: 2, tries: 3                       | FAILED    | at poll 4, 0 of 2 times
            503 200 503 200 200     | successes: 2, tries: 3                       | COMPLETED | at poll 5, 2 of 2 times
            200 | tries: 1, version: 2, version-key: build.app.version             | COMPLETED | 1 of 1 healthy
            200 | tries: 1, expect: {status: UP}                                   | FAILED    | has status DOWN, not UP
            200 | tries: 1, expect: {status: [UP, DOWN], db: {ready: true}}        | COMPLETED | 1 of 1 healthy
            200 | tries: 1, expect: {ready: true}                                  | FAILED    | has no 'ready'
            301 | tries: 1                                                         | FAILED    | leads to /ready
            401 | tries: 1                                                         | FAILED    | set health.token-file
            401 | tries: 1, token-file: "${folder}/health-token"                   | COMPLETED | 1 of 1 healthy
            """)
    void healthIsJudgedAsThePlanSays(String statuses, String health, RolloutState state, String text) throws Exception {
        Files.writeString(folder.resolve("health-token"), "made-up\n");
        server.createContext("/health", exchange -> {
            exchange.getResponseHeaders().add("Location", "/ready");
            answer(
                    exchange,
                    "Bearer made-up".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                            ? 200
                            : Integer.parseInt(statuses.split(" ", -1)[polls.getAndIncrement()]),
                    "{\"status\": \"DOWN\", \"db\": {\"ready\": true}, \"build\": {\"app.version\": \"2\"}}");
        });
        assertHas(
                assertEnds(state, rollouts.submit(checking("instances: '" + base + "', " + health)))
                        .toString(),
                text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            instances: "shop_api:8080"                                 | a name with an underscore
            instances: "127.0.0.1:1", token-file: "${folder}/token"    | token-file uses token:
            """)
    void healthThatCannotBeAskedIsRefusedBeforeAnyChange(String health, String text) {
        assertHas(driver.check(checking(health), "x", false).problems().toString(), text);
    }

    private Rollout setting(String target, int pool, String timeout) throws InterruptedException {
        return rollouts.submit(stages(0)
                .tenant("a")
                .stage(Stage.named("s")
                        .step(
                                "set-configuration",
                                Map.of("target", base + target, "set", Map.of("pool", pool), "timeout", timeout)))
                .build());
    }

    /// Serves `/config.json`, and stores what the function makes of the body of a PUT.
    private AtomicReference<String> serveDocument(int status, UnaryOperator<String> storing) throws IOException {
        Files.writeString(folder.resolve("token"), "made-up");
        AtomicReference<String> document = new AtomicReference<>("{\"pool\": 1, \"revision\": 0}");
        server.createContext("/config.json", exchange -> {
            boolean reads = exchange.getRequestMethod().equals("GET");
            if (!reads) {
                document.set(storing.apply(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            }
            answer(exchange, reads ? 200 : status, document.get());
        });
        return document;
    }

    @Test
    void fieldsThatTheServiceSetsAreNoConflictButOtherChangesAre() throws Exception {
        AtomicReference<String> document = serveDocument(
                200, body -> body.replaceFirst("revision\": \\d+", "revision\": " + polls.incrementAndGet()));
        Rollout first = setting("/config.json", 2, "1m");
        assertEnds(RolloutState.COMPLETED, first);
        Rollout second = setting("/config.json", 3, "1m");
        assertEnds(RolloutState.COMPLETED, second);
        String stored = document.getAndSet("{\"pool\": 9, \"revision\": 2}");
        second.rollBack();
        assertHas(assertEnds(RolloutState.ROLLBACK_FAILED, second).detail(), "somebody else");
        document.set(stored);
        for (Rollout each : List.of(second, first)) {
            each.rollBack();
            assertEnds(RolloutState.ROLLED_BACK, each);
        }
        assertEquals("{\"pool\": 1, \"revision\": 4}", document.get());
    }

    @Test
    void writeThatIsOnlyAcceptedCompletesWhenItIsApplied() throws Exception {
        AtomicReference<String> document = serveDocument(202, _ -> "{\"pool\": 1, \"revision\": 0}");
        Rollout rollout = setting("/config.json?token=made-up", 2, "1m");
        await(() -> rollout.status().task("a").detail(), it -> it.contains("token=*** has accepted the change"));
        document.set("{\"pool\": 2, \"revision\": 0}");
        assertEnds(RolloutState.COMPLETED, rollout);
    }

    @Test
    void tokenInAnAddressStaysOutOfEventsAndDryRuns() throws Exception {
        serveDocument(500, body -> body);
        Rollout rollout = setting("/config.json?token=made-up", 2, "1m");
        String shown = assertEnds(RolloutState.FAILED, rollout).toString()
                + rollout.events(0)
                + rollouts.check(checking("instances: '" + base + "/?access_token=made-up'"));
        assertHas(shown, "config.json?token=*** was answered with status 500", "access_token=***");
        assertFalse(shown.contains("made-up"), shown);
    }
}
