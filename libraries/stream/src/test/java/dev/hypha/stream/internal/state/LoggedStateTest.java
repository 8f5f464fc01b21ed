package dev.hypha.stream.internal.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LoggedStateTest {
    private static final int KEYS = 100;

    /// The changes are so few that full copies and logs alternate.
    @Test
    void eachCheckpointRestoresTheStoreAndOnlyItsOwnIncludedEntries() {
        Random random = new Random(1);
        Archive archive = Archive.ofJob(new MemoryCheckpointStore(), "job");
        Set<Integer> lengths = new HashSet<>();
        try (LoggedState state = new LoggedState(new MemoryState())) {
            for (int number = 1; number < 300; number++) {
                byte[] value = {(byte) number};
                state.put(new byte[] {(byte) random.nextInt(KEYS)}, value);
                state.delete(new byte[] {(byte) random.nextInt(KEYS)});
                Map<Byte, Byte> expected = entries(state);
                for (int key : random.ints(8, 0, KEYS).toArray()) {
                    if (expected.putIfAbsent((byte) key, value[0]) == null) {
                        state.include(new byte[] {(byte) key}, value);
                    }
                }
                List<Checkpoint.Chunk> chunks =
                        state.capture().apply(new ChunkWriter(archive, number, "worker", Runnable::run));
                lengths.add(chunks.size());
                try (LoggedState restored = new LoggedState(new MemoryState())) {
                    chunks.forEach(each -> restored.restore(archive.read(each), _ -> true));
                    assertEquals(expected, entries(restored));
                }
            }
        }
        assertTrue(lengths.containsAll(List.of(1, 2, 3)), lengths::toString);
    }

    private static Map<Byte, Byte> entries(LoggedState state) {
        Map<Byte, Byte> all = new TreeMap<>();
        try (var snapshot = state.snapshot()) {
            snapshot.forEach((key, value) -> all.put(key[0], value[0]));
        }
        return all;
    }
}
