package dev.hypha.guestbook;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cli.Main;
import dev.hypha.cli.TestCommands;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ConfigException;
import dev.hypha.cluster.ConfigValues;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `hypha node` and `hypha console` get all parts of a library from its jar. They run in processes of their own, which
/// have that jar and no other class of the tests.
@Timeout(120)
@Tag("process")
class GuestbookTest {
    private static final List<ChildJvm> PROCESSES = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static String endpoint;
    private static URI metrics;
    private static URI console;

    @BeforeAll
    @Timeout(120)
    static void startNodeAndConsole() throws Exception {
        String classPath = classPathWithJar();
        endpoint = "unix:" + folder.resolve("node");
        Path policy = Files.writeString(folder.resolve("policy.yaml"), """
                rules:
                  - name: all-but-administration
                    effect: allow
                    principals: ["*"]
                    permissions: [call, read-state]
                    functions: ["*"]
                """);
        Path file = Files.writeString(folder.resolve("node.yaml"), """
                node: a
                metrics.listen: 127.0.0.1:0
                guestbook:
                  title: Visitors
                """);
        ChildJvm node = hypha(classPath, "node", "--config=" + file, "--listen=" + endpoint, "--policy=" + policy);
        ChildJvm web =
                hypha(classPath, "console", "--listen=127.0.0.1:0", "--peer=" + endpoint, "--connect-timeout=2m");
        metrics = URI.create(node.awaitGroup("(http://\\S+/metrics)"));
        console = URI.create(web.awaitGroup("(http://\\S+#token=\\S+)"));
    }

    @AfterAll
    static void stop() {
        PROCESSES.forEach(ChildJvm::close);
    }

    @Test
    void theFileAndTheVariableReachTheServiceAndItsMetricIsExported() throws Exception {
        for (String name : List.of("Ada", "Grace", "Edsger")) {
            post("guestbook", "{\"name\":\"" + name + "\"}");
        }
        assertEquals("{\"title\":\"Visitors\",\"names\":[\"Grace\",\"Edsger\"]}", get("api/v1/guestbook"));
        assertHas(send(HttpRequest.newBuilder(metrics)), "hypha_guestbook_signatures_total{hypha_node_name=\"a\"} 3.0");
    }

    @Test
    void theRightToCallAllFunctionsDoesNotIncludeOneThatDeclaresAnotherPermission() throws Exception {
        assertHas(post("guestbook/clear", ""), "may not use the permission administer");
    }

    @Test
    void theConsoleHasItsScreen() throws Exception {
        assertHas(get("api/v1/session"), "\"Guestbook\"");
        assertHas(get("pages/guestbook.js"), "useApi(\"guestbook\")");
    }

    @Test
    void itsCommandAsksTheNode() {
        StringWriter said = new StringWriter();
        String[] words = {"guestbook", "--peer=" + endpoint, "--connect-timeout=2m"};
        int code = TestCommands.with(new GuestbookGroup(), Surroundings.ofThisProcess(), List.of(words))
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true))
                .execute(words);

        assertEquals(0, code, said::toString);
        assertHas(said.toString(), "Visitors: ");
    }

    @Test
    void withoutTheJarItsKeysAreUnknown() {
        ConfigValues values = new ConfigValues().put("guestbook.title", "Visitors", "the title");
        assertHas(
                assertThrows(ConfigException.class, () -> values.read(Map.of())).getMessage(), "HYP-CONF-001");
    }

    private static String classPathWithJar() throws Exception {
        Path classes = Path.of(GuestbookTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String jar = folder.resolve("guestbook.jar").toString();
        String[] arguments = {
            "cf",
            jar,
            "-C",
            classes.toString(),
            "dev/hypha/guestbook",
            "-C",
            classes.resolve("guestbook").toString(),
            "META-INF"
        };
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments));
        Stream<String> product = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).equals(classes));
        return String.join(
                File.pathSeparator, Stream.concat(product, Stream.of(jar)).toList());
    }

    private static ChildJvm hypha(String classPath, String... command) throws IOException {
        PROCESSES.add(JvmCommand.of(Main.class, command)
                .classPath(classPath)
                .variables(Map.of("HYPHA_GUESTBOOK_CAPACITY", "2"))
                .start());
        return PROCESSES.getLast();
    }

    private static String get(String path) throws Exception {
        return send(request(path));
    }

    private static String post(String route, String json) throws Exception {
        return send(request("api/v1/" + route)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(console.resolve(path))
                .header("Authorization", "Bearer " + console.getFragment().substring("token=".length()));
    }

    private static String send(HttpRequest.Builder request) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), BodyHandlers.ofString()).body().strip();
        }
    }
}
