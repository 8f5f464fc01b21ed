package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class LibrariesTest {
    private record Declaring(String section, List<DeclaredFunction> functions, List<DeclaredMetric> metrics)
            implements Library {}

    private static Library withMetric(String section, String metric) {
        return new Declaring(section, List.of(), List.of(DeclaredMetric.gauge(metric, "1", "A value.")));
    }

    private static Libraries of(Library... found) {
        return new Libraries(List.of(), List.of(found));
    }

    private static void assertRefused(String part, Executable declaration) {
        String message = assertThrows(IllegalStateException.class, declaration).getMessage();
        assertTrue(message.startsWith("HYP-RUN-011 ") && message.contains(part), message);
    }

    @Test
    void theOrderOfMetricsDoesNotDependOnTheClassPath() {
        assertEquals(
                List.of("hypha.placement.avoided", "hypha.node.release", "z", "y"),
                of(withMetric("b", "y"), withMetric("a", "z")).metrics().stream()
                        .map(DeclaredMetric::name)
                        .toList());
    }

    @Test
    void aLibraryCannotChangeThePermissionOfAnOperation() {
        Library lax = new Declaring("a", List.of(DeclaredFunction.named("dev.hypha.cluster.drain")), List.of());
        assertRefused("'dev.hypha.cluster.drain'", () -> of(lax));
    }

    @Test
    void twoLibrariesCannotShareASectionOrAMetric() {
        assertRefused("'a'", () -> of(withMetric("a", "y"), withMetric("a", "z")));
        assertRefused("'y'", () -> of(withMetric("a", "y"), withMetric("b", "y")));
    }

    @Test
    void whatWouldBeIgnoredIsRefused() {
        assertRefused(
                "the histogram h",
                () -> DeclaredMetric.histogram("h", "s", "A time.").by("job"));
        assertRefused("'a.on'", () -> new DeclaredKey("a.on", DeclaredKey.Kind.SWITCH, "true", "Runs it."));
        assertRefused("'a.map'", () -> new DeclaredKey("a.map", DeclaredKey.Kind.MAP, "x=y", "Has texts."));
    }
}
