package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.spi.FunctionDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class BoundFunctionsTest {
    private static final long SLOW_NANOS = 1_000;
    private static final Optional<String> UNNAMED = Optional.empty();

    private final FunctionDescriptor<?, ?> quick =
            TestFunctionsCalls.addInline(1, 2).function();
    private final FunctionDescriptor<?, ?> other = TestFunctionsCalls.add(1, 2).function();
    private final BoundFunctions table =
            new BoundFunctions(new NodeId("node"), List.of(quick, other), Map.of(), SLOW_NANOS);

    private BoundFunctions.Entry entry(FunctionDescriptor<?, ?> function) {
        BoundFunctions.Entry found = table.get(function.id());
        assertNotNull(found);
        return found;
    }

    @Test
    void findsFunctionsByTheirIds() {
        assertEquals(quick, entry(quick).descriptor());
        assertEquals(other, entry(other).descriptor());
        assertNull(table.get(4711));
    }

    @Test
    void onlyFunctionsDeclaredNonBlockingRunInline() {
        assertTrue(entry(quick).runsInline());
        assertFalse(entry(other).runsInline());
    }

    @Test
    void oneSlowRunIsForgiven() {
        entry(quick).ranInline(SLOW_NANOS + 1, UNNAMED);
        for (int i = 0; i < 1_000; i++) {
            entry(quick).ranInline(SLOW_NANOS, UNNAMED);
        }
        assertTrue(entry(quick).runsInline());
    }

    @Test
    void aSlowFunctionMovesToThreads() {
        for (int i = 0; i < 2; i++) {
            assertTrue(entry(quick).runsInline());
            entry(quick).ranInline(TimeUnit.SECONDS.toNanos(1), UNNAMED);
        }
        assertFalse(entry(quick).runsInline());
    }
}
