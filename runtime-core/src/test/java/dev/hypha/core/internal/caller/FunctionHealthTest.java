package dev.hypha.core.internal.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One caller and three nodes in virtual time. A node that fails is chosen whenever it is not skipped, because it is
/// the least loaded.
class FunctionHealthTest {
    private static final List<NodeId> NODES = List.of(new NodeId("a"), new NodeId("b"), new NodeId("c"));
    private static final NodeId A = NODES.getFirst();

    private final FunctionHealth health = new FunctionHealth();
    private long now;
    private long sequence;
    private boolean mayRepeat = true;

    /// Runs one call without retries, 10 ms after the last.
    ///
    /// @return whether it failed
    private boolean call(Predicate<NodeId> fails) {
        now += 10;
        Set<NodeId> skipped = health.skipped(now, mayRepeat);
        NodeId node = NODES.stream()
                .filter(each -> !skipped.contains(each))
                .findFirst()
                .orElse(A);
        health.placed(node, now);
        if (!fails.test(node)) {
            health.succeeded(node, ++sequence, Set.of());
            return false;
        }
        health.failed(
                node,
                ++sequence,
                "full",
                NODES.stream().filter(each -> !each.equals(node)).toList(),
                now);
        return true;
    }

    private long failures(int calls, Predicate<NodeId> fails) {
        return IntStream.range(0, calls).filter(_ -> call(fails)).count();
    }

    @Test
    void aBrokenNodeGetsOnlyTrialsAndItsCallsBackAfterwards() {
        assertTrue(failures(6_000, A::equals) <= 16);
        assertEquals(Set.of(A), health.avoided().keySet());
        assertEquals(0, failures((int) FunctionHealth.PAUSE_MAX_MILLIS / 10 + 1, _ -> false));
        assertEquals(Optional.empty(), health.reason(A));
    }

    @Test
    void aRepairedNodeTakesCallsThatCannotRepeatWhenAllOthersFail() {
        var _ = failures(1_000, A::equals);
        mayRepeat = false;
        assertEquals(0, failures(2_000, A::equals));

        assertTrue(failures(1_000, node -> !node.equals(A)) <= 2 * FunctionHealth.FAILURES_IN_ROW);
    }

    @Test
    void twoBrokenNodesDoNotExcuseEachOther() {
        assertTrue(failures(6_000, node -> !node.equals(NODES.getLast())) <= 32);
        assertEquals(Set.copyOf(NODES.subList(0, 2)), health.avoided().keySet());
    }

    @Test
    void aBrokenNodeIsFoundAmongBadInputs() {
        Random random = new Random(1);
        assertTrue(failures(6_000, node -> node.equals(A) || random.nextInt(10) == 0) < 800);
        assertEquals(Set.of(A), health.avoided().keySet());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7, 50, 500})
    void aRowOfBadInputsMakesNoNodeAvoided(int length) {
        for (int i = 0; i < 2_000; i++) {
            boolean bad = i < length;
            call(_ -> bad);
            assertEquals(Map.of(), health.avoided());
        }
        assertEquals(Set.of(), health.skipped(now, true));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 30, 60, 95})
    void badInputsAtRandomHardlyEverMakeANodeAvoided(int percent) {
        Random random = new Random(percent);
        int whileAvoided = 0;
        for (int i = 0; i < 20_000; i++) {
            call(_ -> random.nextInt(100) < percent);
            whileAvoided += health.avoided().size();
        }
        assertTrue(whileAvoided < 200, whileAvoided + " calls");
    }

    @Test
    void oldFailuresAreForgotten() {
        assertEquals(3, failures(3, A::equals));
        assertFalse(health.expire(now));
        assertTrue(health.expire(now + FunctionHealth.MEMORY_MILLIS + 1));
    }
}
