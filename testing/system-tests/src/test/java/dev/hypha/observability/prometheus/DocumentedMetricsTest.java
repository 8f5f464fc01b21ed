package dev.hypha.observability.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.local.LocalRuntime;
import dev.hypha.observability.HyphaMetrics;
import dev.hypha.observability.JvmMetrics;
import dev.hypha.observability.Metric;
import dev.hypha.testkit.internal.Checkout;
import io.opentelemetry.api.common.AttributeKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Documents, alerts and dashboards name metrics that there are.
class DocumentedMetricsTest {
    private static final Path PROMETHEUS = Checkout.file("deploy/prometheus");
    private static final String NODE = "hypha.node.name";
    private static final Pattern EXPRESSION = Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)*)\"");

    @DistributedFunction
    static int twice(int number) {
        return 2 * number;
    }

    private static String row(Metric metric) {
        String attributes = metric.attributes().stream()
                .map(AttributeKey::getKey)
                .filter(key -> !key.equals(NODE))
                .map(key -> "`" + key + "`")
                .collect(Collectors.joining(", "));
        return "| `" + metric.name() + "` | `" + PublishedNames.exposed(metric) + "` | "
                + metric.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " | `" + metric.unit() + "` | "
                + attributes + " | " + metric.description() + " |";
    }

    private static String table(List<Metric> metrics) {
        return "| metric | in Prometheus | kind | unit | attributes | meaning |\n|---|---|---|---|---|---|\n"
                + metrics.stream().map(DocumentedMetricsTest::row).collect(Collectors.joining("\n"));
    }

    /// The tables are what [HyphaMetrics] and [JvmMetrics] say; a failure shows what to paste.
    @Test
    void theDocumentHasEveryMetric() throws IOException {
        String document = Files.readString(Checkout.file("docs/metrics.md"));
        for (String table : List.of(table(HyphaMetrics.all()), table(JvmMetrics.all()))) {
            assertTrue(document.contains(table), () -> "docs/metrics.md lacks this table:\n" + table);
        }
        for (Metric metric : HyphaMetrics.all()) { // the page says this once, above the table
            assertTrue(metric.attributes().contains(AttributeKey.stringKey(NODE)), metric.name());
        }
    }

    @Test
    void whatIsScrapedIsWhatIsRegistered() throws Exception {
        PrometheusListener listener = PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (LocalRuntime runtime =
                LocalRuntime.builder().nodes(2).listener(listener).start()) {
            runtime.spawn(DocumentedMetricsTestCalls.twice(4)).join();
            Set<String> scraped;
            try (InputStream body =
                    listener.uri().orElseThrow().resolve("/metrics").toURL().openStream()) {
                scraped = new String(body.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.replaceFirst("[ {].*", ""))
                        .collect(Collectors.toCollection(TreeSet::new));
            }
            assertTrue(scraped.size() > 30, scraped.toString());
            scraped.removeAll(PublishedNames.series());
            assertEquals(Set.of(), scraped);
        }
        assertTrue(listener.uri().isEmpty(), "it is closed with the last node");
    }

    static Stream<Path> dashboards() throws IOException {
        try (Stream<Path> files = Files.list(Checkout.file("deploy/grafana"))) {
            return files.filter(file -> file.toString().endsWith(".json")).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("dashboards")
    void dashboardsAskForMetricsThatThereAre(Path dashboard) throws IOException {
        Matcher expression = EXPRESSION.matcher(Files.readString(dashboard));
        int expressions = 0;
        while (expression.find()) {
            expressions++;
            String asked = expression.group(1).replace("\\\"", "\"").replace("\\n", " ");
            assertEquals(Set.of(), PublishedNames.unknownIn(asked), asked);
        }
        assertTrue(expressions > 15, expressions + " expressions in " + dashboard);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hypha-rules.yml", "hypha-rules-test.yml", "hypha-certificates-test.yml"})
    void alertsAskForMetricsThatThereAre(String file) throws IOException {
        List<String> unknown = Files.readAllLines(PROMETHEUS.resolve(file)).stream()
                .filter(line -> line.contains("hypha_") || line.contains("jvm_"))
                .filter(line -> !line.contains("summary:") && !line.contains("description:"))
                .filter(line -> !line.contains("exp_labels"))
                .flatMap(line -> PublishedNames.unknownIn(line).stream())
                .toList();
        assertEquals(List.of(), unknown);
    }

    @Test
    void everyAlertHasATest() throws IOException {
        String tests = Files.readString(PROMETHEUS.resolve("hypha-rules-test.yml"))
                + Files.readString(PROMETHEUS.resolve("hypha-certificates-test.yml"));
        Files.readAllLines(PROMETHEUS.resolve("hypha-rules.yml")).stream()
                .filter(line -> line.contains("- alert: "))
                .map(line -> line.replaceAll(".*- alert: ", ""))
                .forEach(alert -> assertTrue(tests.contains("alertname: " + alert + "\n"), alert));
    }

    /// The panel on full heaps shows what the alert compares with its limit.
    @Test
    void theAlertOnMemoryHasTheExpressionOfItsPanel() throws IOException {
        String rules = Files.readString(PROMETHEUS.resolve("hypha-rules.yml")).replaceAll("\\s+", " ");
        List<String> panels = EXPRESSION
                .matcher(Files.readString(Checkout.file("deploy/grafana/hypha-internals.json")))
                .results()
                .map(found -> found.group(1).replace("\\\"", "\""))
                .filter(asked -> asked.contains("jvm_memory_used_after_last_gc_bytes"))
                .toList();
        assertEquals(1, panels.size(), panels::toString);
        assertTrue(rules.contains(panels.getFirst() + " > 0.9"), panels::toString);
    }

    private static String promtool(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList();
        ProcessBuilder builder = new ProcessBuilder(command).directory(PROMETHEUS.toFile());
        builder.environment().put("GOGC", "800"); // its tests of rules make much garbage on a small heap
        Process process;
        try {
            process = builder.redirectErrorStream(true).start();
        } catch (IOException e) {
            assumeTrue(false, "no promtool here; install Debian's package prometheus: " + e.getMessage());
            return "";
        }
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), out);
        assertFalse(out.contains("FAILED"), out);
        return out;
    }

    @Test
    @Tag("process")
    void prometheusTakesTheAlerts() throws IOException, InterruptedException {
        assertTrue(promtool("check", "rules", "hypha-rules.yml").contains("SUCCESS"));
        assertTrue(promtool("test", "rules", "hypha-rules-test.yml").contains("SUCCESS"));
        assertTrue(promtool("test", "rules", "hypha-certificates-test.yml").contains("SUCCESS"));
    }

    @Test
    @Tag("process")
    void prometheusTakesTheExample() throws IOException, InterruptedException {
        assertTrue(promtool("check", "config", "prometheus.yml").contains("SUCCESS"));
    }
}
