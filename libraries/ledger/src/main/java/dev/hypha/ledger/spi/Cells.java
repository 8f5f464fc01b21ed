package dev.hypha.ledger.spi;

import java.util.Optional;
import java.util.function.BiConsumer;

/// The state of a ledger in its engine: a Merkle map. Its hash may depend on the order of the changes. It can be used
/// only during the call that receives it.
public interface Cells {
    /// Reads a cell.
    ///
    /// @param key its key
    /// @return empty if there is none
    Optional<byte[]> get(String key);

    /// Writes a cell.
    ///
    /// @param key its key
    /// @param value not empty; must not be changed afterwards
    void put(String key, byte[] value);

    /// Removes a cell, if there is one.
    ///
    /// @param key its key
    void remove(String key);

    /// Reads all cells, in any order.
    ///
    /// @param reader gets each key and value
    void forEach(BiConsumer<String, byte[]> reader);
}
