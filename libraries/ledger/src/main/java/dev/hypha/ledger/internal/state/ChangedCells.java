package dev.hypha.ledger.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ledger.spi.Cells;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The cells that a round has changed. They are written at its end, once each, and in the order of their keys.
final class ChangedCells {
    private final NavigableMap<String, Optional<Supplier<byte[]>>> changed = new TreeMap<>();

    /// @param value asked at the end of the round
    void put(String key, Supplier<byte[]> value) {
        changed.put(key, Optional.of(value));
    }

    void putNumber(String key, long number) {
        put(key, () -> Long.toString(number).getBytes(UTF_8));
    }

    void remove(String key) {
        changed.put(key, Optional.empty());
    }

    void writeTo(Cells cells) {
        changed.forEach((key, value) -> value.ifPresentOrElse(it -> cells.put(key, it.get()), () -> cells.remove(key)));
        changed.clear();
    }
}
