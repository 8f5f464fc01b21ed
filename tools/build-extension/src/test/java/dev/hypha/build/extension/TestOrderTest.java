package dev.hypha.build.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestOrderTest {
    private final TestOrder<String> order = new TestOrder<>(Map.of("long", 300, "short", 20));

    private void add(String module, Urgency urgency) {
        order.add(module, urgency, module);
    }

    private List<String> takeAll() {
        return Stream.generate(order::takeNext)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    @Test
    void failuresGoFirstThenChangesThenTheLongest() {
        add("new", Urgency.OTHER);
        add("short", Urgency.OTHER);
        add("long", Urgency.OTHER);
        add("changed", Urgency.CHANGED);
        add("failed", Urgency.FAILED);

        assertEquals(List.of("failed", "changed", "long", "short", "new"), takeAll());
    }

    @Test
    void lessUrgentTestsWaitUntilAnUrgentModuleIsBuilt() {
        order.expect("changed", Urgency.CHANGED);
        add("long", Urgency.OTHER);
        add("short", Urgency.CHANGED);
        assertEquals(List.of("short"), takeAll());

        add("changed", Urgency.CHANGED);
        assertEquals(List.of("changed", "long"), takeAll());
    }
}
