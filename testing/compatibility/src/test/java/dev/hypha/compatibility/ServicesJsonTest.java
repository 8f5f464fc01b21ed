package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.testkit.GreeterCalls;
import dev.hypha.testkit.coordination.Eventually;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.Units;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Scripts that read the console's API, or the JSON of the commands of the libraries, find what a released version gave
/// them. All ask one current node, which has a paused stream, a completed plan, a lock, a durable call, a shared value
/// and a unit.
@Timeout(300)
@Tag("process")
class ServicesJsonTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String TOKEN = "a-token-for-the-tests-of-the-console";
    private static final Set<String> NAMES = Set.of("id", "name", "state", "kind", "delivery", "phase", "verdict");
    private static final String DURABLE_CALL = "order-17";
    private static final Set<String> OF_DURABLE_CALL = Set.of("/durable/call", "/durable/timeline");

    /// The commands that not every release with a console has, by the artifact that brought them.
    private static final Map<String, List<String>> LATER_COMMANDS = Map.of(
            "durable", List.of("durable status", "durable ls", "durable describe " + DURABLE_CALL),
            "blobs", List.of("value ls"),
            "units", List.of("unit ls", "unit describe shop:1"));

    @TempDir
    private static Path folder;

    private static ChildJvm node;
    private static ClusterRuntime client;
    private static String plan;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.with("console");
    }

    @BeforeAll
    @Timeout(300)
    static void start() throws Exception {
        DeployKey key = DeployKey.generate();
        Path configuration =
                Files.writeString(folder.resolve("node.yaml"), """
                node: worker-1
                cluster: shop
                listen: tcp://127.0.0.1:0
                coordination: {algorithm: single}
                checkpoint: {store: memory}
                rollout: {drive: true, allow: ['%s']}
                durable: {path: '%s/calls.db'}
                units: {trusted-keys: ['%s']}
                """.formatted(folder, folder, key.publicKey()));
        node = Program.withStream("today", ClassPath.all())
                .run("dev.hypha.cli.Main", List.of("node", "--config", configuration.toString()));
        client = ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(node.endpoint())
                .connectTimeout(LONG)
                .start();
        Coordination coordination = Coordination.of(client).within(LONG);
        coordination.registers("shop", Long.class).put("apples", 12L);
        var unusedHold = coordination.lock("shop/stock", LONG, LONG);
        completePlan();
        pauseStream();
        Files.writeString(folder.resolve("edges.txt"), "1 2\n");
        Path graph = Files.writeString(
                folder.resolve("graph.yaml"),
                "{name: parts, source: {type: edges, path: '%s/edges.txt'}, algorithm: {name: wcc}}".formatted(folder));
        String[] place = {"--peer", node.endpoint(), "--cluster", "shop"};
        CommandLine commands = Commands.of(ServicesJsonTest.class.getClassLoader());
        // On a busy machine, the first start of a master can take longer than a command waits.
        String store = "--option=path=" + folder + "/checkpoints";
        Eventually.await(() ->
                commands.execute("job", "master", "--store=file", store, place[0], place[1], place[2], place[3]) == 0);
        Commands.run(commands, place, "job", "submit", graph.toString());
        Commands.run(commands, place, "value", "put", graph.toString(), "--keep", "1h");
        Durable.of(client).submit(DURABLE_CALL, GreeterCalls.greet("Ada"), Start.after(Duration.ofDays(1)));
        Path classes =
                Program.build("today", "then", ClassPath.all()).classPath().getFirst();
        Units.of(client).deploy(Deployment.of("shop:1", classes), key);
    }

    private static void completePlan() throws Exception {
        Path file = Files.writeString(folder.resolve("plan.yaml"), """
                name: larger-pool
                max-concurrency: 2
                queue: pools
                locks: [database]
                settings: {version: 2, pool: 40, step.timeout: 5m}
                stages:
                  - name: resize
                    health: none
                    steps:
                      - {type: set-configuration, target: '%s/${tenant}.properties', set: {pool: '${pool}'}}
                tenants: [acme, {name: globex, wave: 2, settings: {pool: 80}}]
                """.formatted(folder));
        Rollout rollout = Rollouts.of(client).within(LONG).submit(Plan.read(file));
        assertEquals(RolloutState.COMPLETED, rollout.await().plan().state());
        plan = rollout.id();
    }

    private static void pauseStream() throws Exception {
        Visits visits = new Visits(folder);
        visits.add();
        visits.add();
        SubmittedStream job = StreamCluster.submit(
                client, StreamSpec.read(Files.writeString(folder.resolve("visits.yaml"), visits.job(1))));
        Eventually.await(job::status, status -> status.progress().published() > 0);
        job.pause();
        job.awaitRest();
        job.savepoint("first");
    }

    @AfterAll
    static void stop() {
        try (ChildJvm _ = node;
                ClusterRuntime _ = client) {
            // closes those that were started
        }
    }

    private static String[] place() {
        return new String[] {"--peer", node.endpoint(), "--cluster", "shop", "-o", "json"};
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyFieldOfTheCommandsIsThere(ReleasedState state) throws Exception {
        List<String> lost = new ArrayList<>();
        URLClassLoader loader = state.loader();
        CommandLine then = Commands.of(loader);
        CommandLine now = Commands.of(getClass().getClassLoader());
        List<String> commands = new ArrayList<>(List.of(
                "coordination status",
                "coordination check",
                "lock ls",
                "register put shop/pears 3",
                "register get shop/apples",
                "register ls shop",
                "plan ls",
                "plan status " + plan,
                "plan events " + plan,
                "plan submit --dry-run FOLDER/plan.yaml",
                "job ls",
                "job status visits",
                "job explain visits",
                "job explain parts",
                "job workers",
                "job submit --dry-run FOLDER/visits.yaml",
                "node uncordon worker-1"));
        LATER_COMMANDS.forEach((artifact, later) -> commands.addAll(state.has(artifact) ? later : List.of()));
        for (String command : commands) {
            String[] words = command.split(" ", -1);
            words[words.length - 1] = words[words.length - 1].replace("FOLDER", folder.toString());
            String before = ReleasedState.within(loader, () -> Commands.run(then, place(), words));
            lost.addAll(JsonFields.of(before, NAMES)
                    .lostIn(JsonFields.of(Commands.run(now, place(), words), NAMES), command));
        }
        assertEquals("", String.join("\n", lost));
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyRouteOfTheConsoleIsThereAndAnswersAsPromised(ReleasedState state) throws Exception {
        URLClassLoader loader = state.loader();
        try (HttpClient http = HttpClient.newHttpClient()) {
            RestApi released = ReleasedState.within(
                    loader, () -> withConsole(loader, api -> new RestApi(get(http, api + "/openapi.json"))));
            assertTrue(released.offers().size() > 1000, "the comparison is blind: it saw few fields");
            List<String> broken = withConsole(getClass().getClassLoader(), api -> {
                List<String> found = new ArrayList<>(released.lostIn(new RestApi(get(http, api + "/openapi.json"))));
                Map<String, String> ids = Map.of("jobs", "parts", "streams", "visits", "plans", plan);
                for (String path : released.readers()) {
                    String filled = path.replace("{id}", ids.getOrDefault(path.split("/", -1)[1], "{id}"));
                    if (found.isEmpty() && !filled.contains("{")) {
                        String query = OF_DURABLE_CALL.contains(path) ? "?id=" + DURABLE_CALL : "";
                        found.addAll(released.violations(path, get(http, api + filled + query)));
                    }
                }
                return found;
            });
            assertEquals("", String.join("\n", broken));
        }
    }

    private interface Questions<T> {
        T ask(String api) throws Exception;
    }

    /// Runs the console of a version beside the node.
    private static <T> T withConsole(ClassLoader version, Questions<T> questions) throws Exception {
        Reflected builder = Reflected.type(version, ClusterRuntime.class.getName())
                .call("builder")
                .call("cluster", "shop")
                .call("client")
                .call("peers", (Object) new String[] {node.endpoint()})
                .call("connectTimeout", LONG);
        try (AutoCloseable runtime = (AutoCloseable) builder.call("start").value();
                AutoCloseable console = (AutoCloseable) Reflected.type(version, "dev.hypha.console.Console")
                        .call("builder", runtime)
                        .call("listen", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .call("token", "ada", TOKEN)
                        .call("start")
                        .value()) {
            URI address = (URI) new Reflected(console).call("address").value();
            return questions.ask(address.resolve("/api/v1").toString());
        }
    }

    /// Asks until the console has learned what it is asked for.
    private static JsonNode get(HttpClient http, String address) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .header("Authorization", "Bearer " + TOKEN)
                .build();
        HttpResponse<String> answer = Eventually.await(
                () -> http.send(request, HttpResponse.BodyHandlers.ofString()), it -> it.statusCode() == 200);
        return new ObjectMapper().readTree(answer.body());
    }
}
