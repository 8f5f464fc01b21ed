package dev.hypha.ledger.host;

import dev.hypha.ledger.Proof;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.spi.Cells;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;

/// The state of a member in memory, with a Merkle tree that is built when a proof is asked for.
final class MemoryCells implements Cells {
    private final NavigableMap<String, byte[]> cells = new TreeMap<>();

    /// Of all changes in their order, because that order counts for real engines.
    private byte[] history = new byte[Hashes.BYTES];

    /// A way from a cell to the root.
    @SuppressWarnings("ArrayRecordComponent") // it only carries the hash to its signers
    record Branch(List<Proof.Sibling> path, byte[] root) {}

    MemoryCells copy() {
        MemoryCells copy = new MemoryCells();
        copy.cells.putAll(cells);
        copy.history = history;
        return copy;
    }

    boolean agreesWith(MemoryCells other) {
        return Arrays.equals(history, other.history);
    }

    @Override
    public Optional<byte[]> get(String key) {
        return Optional.ofNullable(cells.get(key));
    }

    @Override
    public void put(String key, byte[] value) {
        cells.put(key, value);
        history = Hashes.parent(history, Hashes.leaf(key, value));
    }

    @Override
    public void remove(String key) {
        if (cells.remove(key) != null) {
            history = Hashes.parent(history, Hashes.leaf(key, new byte[0]));
        }
    }

    @Override
    public void forEach(BiConsumer<String, byte[]> reader) {
        cells.forEach(reader);
    }

    Branch branchOf(String key) {
        List<byte[]> level = cells.entrySet().stream()
                .map(each -> Hashes.leaf(each.getKey(), each.getValue()))
                .toList();
        List<Proof.Sibling> path = new ArrayList<>();
        for (int index = cells.headMap(key).size(); level.size() > 1; index /= 2) {
            if ((index ^ 1) < level.size()) {
                path.add(new Proof.Sibling(index % 2 == 1, HexFormat.of().formatHex(level.get(index ^ 1))));
            }
            level = level.stream()
                    .gather(Gatherers.windowFixed(2))
                    .map(pair -> pair.size() == 1 ? pair.getFirst() : Hashes.parent(pair.getFirst(), pair.getLast()))
                    .toList();
        }
        return new Branch(path, level.getFirst());
    }
}
