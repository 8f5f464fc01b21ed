package dev.hypha.stream.internal.files;

import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;

/// A partition without events, which only holds event time back.
record Placeholder<T>(String id, String name, Supply supply) implements Source.Partition<T> {
    @Override
    public Supply read(Emitter<T> out) {
        return supply;
    }
}
