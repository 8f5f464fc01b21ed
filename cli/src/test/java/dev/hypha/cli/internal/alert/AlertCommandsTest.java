package dev.hypha.cli.internal.alert;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.Terminal;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.security.policy.StarterPolicy;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class AlertCommandsTest {
    @TempDir
    Path folder;

    private Path series(String name) throws IOException {
        Random random = new Random(1);
        String rows = IntStream.range(0, 600)
                .mapToObj(i -> Instant.parse("2026-03-01T00:00:00Z").plusSeconds(60L * i) + ","
                        + (i == 480 ? 90 : 40 + random.nextInt(5)) + "\n")
                .collect(Collectors.joining("", "time,a<b\n", ""));
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), rows);
    }

    private String refusal(int code, String line) {
        StringWriter err = new StringWriter();
        assertEquals(code, new Terminal(folder).run(line, new StringWriter(), err), err::toString);
        return err.toString();
    }

    @Test
    void replayPrintsAlertsOrPointsAndDrawsThem() throws Exception {
        series("cpu.csv");
        Terminal terminal = new Terminal(folder);

        String table = terminal.succeed("alerts replay @cpu.csv --plot @plots/cpu.svg");
        List<String> rows =
                terminal.succeed("alerts replay @cpu.csv -o csv").lines().toList();

        assertTrue(table.contains("2026-03-01T08:00:00Z") && table.contains("1 alert in 600 points"), table);
        assertEquals(
                90,
                RecordJson.typed(terminal.succeed("alerts replay @cpu.csv -o json"))
                        .at("/0/alerts/0/actual")
                        .asInt());
        assertEquals(601, rows.size());
        assertEquals("time,value,score,low,high", rows.getFirst());
        assertTrue(
                rows.get(481).matches("2026-03-01T08:00:00Z,90,0\\.[5-9]\\d*,[34]\\d[.\\d]*,4\\d[.\\d]*"),
                rows.get(481));
        assertEquals(
                2,
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(folder.resolve("plots/cpu.svg").toFile())
                        .getElementsByTagName("rect")
                        .getLength());
    }

    @Test
    void aFolderGetsFilesOfTheSameNamesAndABrokenFileStopsNoOther() throws Exception {
        series("in/a.csv");
        Path nested = series("in/db/z.csv");
        Files.writeString(folder.resolve("in/b.csv"), "time,value\n2026-03-01,1\n2026-03-02,one\n");
        Files.writeString(folder.resolve("in/.DS_Store"), "x");

        String errors = refusal(1, "alerts replay @in -o csv --out @out");

        assertTrue(errors.lines().count() == 1 && errors.contains("line 3 of " + folder.resolve("in/b.csv")), errors);
        assertEquals(
                new Terminal(folder).succeed("alerts replay " + nested + " -o csv"),
                Files.readString(folder.resolve("out/db/z.csv")));
        assertTrue(Files.exists(folder.resolve("out/a.csv")));
        assertTrue(refusal(2, "alerts replay @in --out @in").contains("would replace"));
        assertTrue(refusal(2, "alerts replay @in -o csv").contains("--out"));
        assertTrue(refusal(2, "alerts replay @in --zone Mars").contains("'Mars'"));
        assertTrue(refusal(1, "alerts replay @gone.csv").contains("gone.csv"));
    }

    /// The console has the operator's certificate and the starter policy, and must win the election with them.
    @Test
    void theAlertsOfAConsoleAreListedShownAndSilenced() throws Exception {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Files.writeString(folder.resolve("alerts.yaml"), """
                period: 200ms
                notify: {processor: no, heap: no, node-silent: never, library-failing: never}
                thresholds: [{name: idle, metric: queue, below: 1, for: 0s, severity: unusual}]
                receivers: [{webhook: 'http://127.0.0.1:%d/', severity: failing}]
                """.formatted(
                        webhook.getAddress().getPort()));
        Terminal terminal = new Terminal(folder);
        assertTrue(terminal.succeed("alerts check @alerts.yaml").contains("1 threshold"));
        try (LiveCluster cluster = new LiveCluster(folder, StarterPolicy.text("shop"))) {
            ClusterRuntime node = cluster.node("a", "coordination: {algorithm: single, members: [a]}");
            cluster.issueClient("operator");
            try (Terminal.Server console = terminal.start(
                    "console --listen 127.0.0.1:0 --directory @operator --connect-timeout 1m --policy @policy.yaml --alerts @alerts.yaml --peer "
                            + LiveCluster.endpoint(node),
                    "\n")) {
                String at = " --console " + console.address();
                JsonNode list = Await.value(
                        () -> RecordJson.typed(terminal.succeed("alerts -o json" + at)),
                        it -> it.path("total").asInt() == 1);
                String id = list.at("/alerts/0/id").asText();
                Await.until(() -> Coordination.of(node).locks().stream()
                        .anyMatch(it -> it.name().startsWith("alerts/sender")));

                String silence = RecordJson.typed(terminal.succeed("alerts silence " + id + " --for 1h -o json" + at))
                        .path("id")
                        .asText();

                assertTrue(terminal.succeed("alerts" + at).contains("unusual, silenced"));
                assertTrue(terminal.succeed("alerts show " + id + at)
                        .contains("idle: a. The queue has 0 tasks; the limit is 1 task."));
                assertTrue(terminal.succeed("alerts silences" + at).contains("spiffe://shop/client/operator"));
                assertTrue(terminal.succeed("alerts unsilence " + silence + at).contains("ended"));
                assertTrue(terminal.succeed("alerts --node b" + at).startsWith("no open alerts"));
                assertTrue(refusal(1, "alerts show 0" + at).contains("there is no alert '0'"));
                assertTrue(refusal(1, "alerts" + at.replaceFirst("#.*", "")).contains("--token-file"));
            }
        } finally {
            webhook.stop(0);
        }
        assertTrue(Files.isDirectory(folder.resolve("hypha-state")));
    }

    @Test
    void aTestAlertAndItsEndReachEachReceiverThatWorks() throws Exception {
        List<String> bodies = new CopyOnWriteArrayList<>();
        HttpServer chat =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/good", exchange -> {
                    try (exchange) {
                        bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        chat.start();
        try {
            String url = "http://127.0.0.1:" + chat.getAddress().getPort();
            Files.writeString(
                    folder.resolve("two.yaml"), "receivers: [{chat: '%1$s/bad'}, {chat: '%1$s/good'}]".formatted(url));
            assertHas(refusal(1, "alerts test @two.yaml --cluster shop"), "HYP-ALERT-003", "status 404");
            assertHas(bodies.toString(), "Alert in shop: This is a test", "Ended in shop");

            Files.writeString(folder.resolve("one.yaml"), "receivers: [{chat: '" + url + "/good'}]");
            assertHas(new Terminal(folder).succeed("alerts test @one.yaml"), "has confirmed");
            Files.writeString(folder.resolve("none.yaml"), "");
            assertHas(refusal(1, "alerts test @none.yaml"), "has no receivers");
        } finally {
            chat.stop(0);
        }
    }
}
