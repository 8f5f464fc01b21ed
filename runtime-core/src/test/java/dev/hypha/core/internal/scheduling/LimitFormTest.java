package dev.hypha.core.internal.scheduling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What keeps the [ConcurrencyLimit] readable.
class LimitFormTest {
    private static final Path RULES = Path.of("src/main/java/dev/hypha/core/internal/scheduling/LimitRule.java");
    private static final Pattern DOCUMENTED = Pattern.compile("((?: {4}/// .*\n)+) {4}([A-Z_]+)[,;]");

    @Test
    void theManualHasTheRulesInTheirOrder() throws IOException {
        List<String> rows = DOCUMENTED
                .matcher(Files.readString(RULES))
                .results()
                .map(each -> "| `" + each.group(2) + "` | "
                        + each.group(1).replaceAll("\\s*/// ", " ").strip() + " |")
                .toList();

        assertEquals(LimitRule.values().length, rows.size());
        assertEquals(
                rows,
                Files.readAllLines(Checkout.file("docs/queue-internals.md")).stream()
                        .dropWhile(each -> !each.startsWith("| rule |"))
                        .skip(2)
                        .takeWhile(each -> each.startsWith("|"))
                        .toList());
    }

    @Test
    void noClassOfTheLimitHasMoreThanTenFieldsThatChange() {
        Set<Class<?>> parts = new HashSet<>(Set.of(ConcurrencyLimit.class, Turns.class, QuickCalls.class));
        for (Field each : ConcurrencyLimit.class.getDeclaredFields()) {
            if (each.getType() != FunctionProfile.class) {
                parts.add(each.getType());
            }
        }
        for (Class<?> part : parts) {
            long changing = Stream.of(part.getDeclaredFields())
                    .filter(each -> !Modifier.isFinal(each.getModifiers()))
                    .count();
            assertTrue(changing <= 10, () -> part + " has " + changing);
        }
    }
}
