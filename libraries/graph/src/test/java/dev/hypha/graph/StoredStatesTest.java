package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.graph.algorithms.PathTree;
import dev.hypha.graph.algorithms.StrongComponents;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The values of built-in programs keep their form in pieces of layout 2.
class StoredStatesTest {
    /// Reads a value, checks that it is written alike, and returns its result.
    private static <V> Object resultOf(VertexProgram<V, ?> program, String stored) throws Exception {
        ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(stored.replace(" ", "")));
        V value = program.valueType().read(new ColumnReader(target -> {
            int count = bytes.remaining();
            target.put(bytes);
            return count == 0 ? -1 : count;
        }));
        List<ByteBuffer> written = new ArrayList<>();
        ColumnWriter out = new ColumnWriter(batch ->
                written.add(ByteBuffer.allocate(batch.remaining()).put(batch).flip()));
        program.valueType().write(value, out);
        out.flush();
        assertEquals(List.of(bytes.rewind()), written);
        return program.result(value, VertexIds.NUMBERS);
    }

    @Test
    void aPathHasItsDistanceAndItsPredecessor() throws Exception {
        assertEquals(
                new ResultRow(List.of("distance", "predecessor"), List.of(2.5, 7L)),
                resultOf(new PathTree(1, true), "0000000000000440 0700000000000000 01000000"));
    }

    @Test
    void aVertexOfStrongComponentsHasItsStatusRootSmallestIdCountsAndPredecessors() throws Exception {
        assertEquals(
                5L,
                resultOf(
                        new StrongComponents(),
                        "01000000 0800000000000000 0500000000000000 02000000 03000000 01000000 0900000000000000"));
    }
}
