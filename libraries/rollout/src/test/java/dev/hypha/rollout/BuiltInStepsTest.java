package dev.hypha.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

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
        assertContains(assertEnds(state, rollouts.submit(plan)).toString(), text);
    }

    @Test
    void healthIsAlsoAStepWithTheDefaultsOfTheCheck() throws Exception {
        Stage stage = Stage.named("s")
                .step(
                        "wait-for-health",
                        Map.of("instances", base + "/down", "path", "/info", "tries", 1, "timeout", "30s"));
        assertContains(
                assertEnds(
                                RolloutState.FAILED,
                                rollouts.submit(
                                        stages(0).tenant("a").stage(stage).build()))
                        .detail(),
                "status 503");
        assertContains(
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
}
