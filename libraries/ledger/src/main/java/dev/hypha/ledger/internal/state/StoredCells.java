package dev.hypha.ledger.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ledger.spi.Cells;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// The cells of a state while it is being loaded.
final class StoredCells {
    private final NavigableMap<String, byte[]> cells = new TreeMap<>();

    StoredCells(Cells state) {
        state.forEach(cells::put);
    }

    boolean isEmpty() {
        return cells.isEmpty();
    }

    /// Reads the cells that have a prefix, in the order of their keys.
    ///
    /// @param reader gets each key without the prefix, and the value
    void below(String prefix, BiConsumer<String, byte[]> reader) {
        for (Map.Entry<String, byte[]> each : cells.tailMap(prefix).entrySet()) {
            if (!each.getKey().startsWith(prefix)) {
                return;
            }
            reader.accept(each.getKey().substring(prefix.length()), each.getValue());
        }
    }

    long number(String key) {
        return Optional.ofNullable(cells.get(key)).map(StoredCells::numberOf).orElse(0L);
    }

    static long numberOf(byte[] bytes) {
        return Long.parseLong(new String(bytes, UTF_8));
    }
}
