package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.callee.KeyMemory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyMemoryTest {
    private static final NodeId NODE = new NodeId("node");

    private static KeyMemory.Key key(int number) {
        return new KeyMemory.Key(1, "page-" + number);
    }

    private static KeyMemory.Remembered outcome(int chars) {
        ThrowableData thrown = new ThrowableData("Full", "x".repeat(chars), List.of(), Optional.empty(), List.of());
        return KeyMemory.failure(new Failure.Threw(thrown, NODE), 1);
    }

    @Test
    void tenTimesTheKeysLeaveTheLastOnesWithinTheLimitInBytes() {
        KeyMemory memory = new KeyMemory(1_000_000);
        KeyMemory.Remembered large = outcome(5_000);
        int all = 10 * KeyMemory.KEYS_MAX;
        for (int i = 0; i < all; i++) {
            memory.put(key(i), large);
        }
        List<KeyMemory.Remembered> kept = IntStream.range(0, all)
                .mapToObj(i -> memory.get(key(i)))
                .filter(Objects::nonNull)
                .toList();
        assertEquals(KeyMemory.KEYS_MAX, kept.size());
        assertEquals(
                1_000_000, kept.stream().mapToLong(KeyMemory.Remembered::bytes).sum());
        assertEquals(large, kept.getLast());
    }

    @Test
    void aKeyWhoseResultHadNoRoomFailsInsteadOfRunningAgain() throws InterruptedException {
        try (Node node = TestNodes.node("node", new FakeTransport(new FakeTransport.Network()), NodeOptions.DEFAULT)) {
            KeyedOutcomes keys = new KeyedOutcomes(1_000);
            SpawnedCall<byte[]> call = new SpawnedCall<>(
                    TestFunctionsCalls.echo(new byte[0]).idempotencyKey("page"),
                    node.parts().dispatcher(),
                    1,
                    null,
                    false);
            LocalExecution first = new LocalExecution(
                    node.parts().executions().host(),
                    node.parts().base().classPath(),
                    call,
                    call.call().arguments());
            assertTrue(keys.isFirst(first));
            keys.ended(first, new byte[2_000], null);

            LocalExecution repeated = new LocalExecution(
                    node.parts().executions().host(),
                    node.parts().base().classPath(),
                    call,
                    call.call().arguments());
            call.goesTo(repeated);
            assertFalse(keys.isFirst(repeated));
            Failure failure =
                    assertThrows(CallFailedException.class, call::join).failure();
            assertEquals("HYP-CALL-016", failure.code());
            assertTrue(failure.mayHaveRun());
        }
    }
}
