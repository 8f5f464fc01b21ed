package dev.hypha.storage.s3.internal;

import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.DataType;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import dev.hypha.testkit.internal.Await;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The reader of a single worker, whose rounds a test runs.
final class ManualReader<T> implements Emitter<T>, Closeable {
    final List<T> events = new ArrayList<>();
    final List<Broken> broken = new ArrayList<>();
    final Source.Reader<T> reader;

    ManualReader(FileSource<T> source, Class<T> type, byte[]... positions) throws IOException {
        reader = source.once()
                .open(new Source.Context<>("test", DataType.of(type), 0, 1, List.of(positions), Duration.ZERO));
    }

    /// Returns whether the input has ended.
    boolean round() throws IOException {
        var partitions = reader.partitions();
        for (var each : partitions) {
            var _ = each.read(this);
        }
        return partitions.isEmpty() && reader.isComplete();
    }

    List<T> drain() {
        Await.until(this::round);
        return events;
    }

    @Override
    public void emit(T event) {
        events.add(event);
    }

    @Override
    public Columns<T> columns() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void emitColumns(int rows) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void broken(Broken input) {
        broken.add(input);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
