package dev.hypha.stream.spi;

import dev.hypha.stream.Broken;
import dev.hypha.stream.BrokenRecord;
import dev.hypha.stream.Columns;

/// Receives what a [Source.Partition] reads.
public interface Emitter<T> {
    /// Passes on an event, which must not be changed afterwards.
    void emit(T event);

    /// The arrays for [#emitColumns]. The events must be records.
    Columns<T> columns();

    /// Passes on the first rows of [#columns] as events.
    void emitColumns(int rows);

    /// Reports input that is not an event. It is written aside if the program says so; otherwise this method
    /// throws, and the job ends.
    void broken(Broken input);

    /// Like [#broken], for a record that has a key and headers.
    default void brokenRecord(BrokenRecord input) {
        broken(input.withoutKey());
    }
}
