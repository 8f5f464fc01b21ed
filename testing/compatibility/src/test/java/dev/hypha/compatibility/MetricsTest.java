package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.opentelemetry.api.common.AttributeKey;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Dashboards and alerts that were written for a released version find their metrics and attributes.
class MetricsTest {
    private static final String PACKAGE = "dev.hypha.observability.";

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyMetricIsThereWithItsKindUnitAndAttributes(ReleasedState state) throws Exception {
        URLClassLoader loader = state.loader();
        Set<String> lost = facts(loader);
        assertTrue(lost.size() > 100, "the comparison is blind: it saw few metrics");
        assertEquals(
                state.has("durable"),
                lost.stream().anyMatch(fact -> fact.startsWith("hypha.durable.")),
                "the comparison sees the metrics of the release's own libraries");
        lost.removeAll(facts(getClass().getClassLoader()));
        assertEquals("", String.join("\n", lost));
    }

    private static Set<String> facts(ClassLoader loader) throws ReflectiveOperationException {
        Set<String> facts = new TreeSet<>();
        for (Object metric : (List<?>)
                Reflected.type(loader, PACKAGE + "HyphaMetrics").call("all").value()) {
            Reflected its = new Reflected(metric);
            Object name = its.call("name").value();
            facts.add(name + " is a " + its.call("kind").value() + " in "
                    + its.call("unit").value());
            ((List<?>) its.call("attributes").value()).forEach(key -> facts.add(name + " has " + key));
        }
        for (String keys : List.of("HyphaAttributes", "SpanAttributes")) {
            for (Field each : loader.loadClass(PACKAGE + keys).getFields()) {
                if (each.get(null) instanceof AttributeKey<?> key) {
                    facts.add(keys + "." + each.getName() + " is the " + key.getType() + " " + key.getKey());
                }
            }
        }
        return facts;
    }
}
