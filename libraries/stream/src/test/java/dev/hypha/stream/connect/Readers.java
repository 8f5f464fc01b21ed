package dev.hypha.stream.connect;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.Broken;
import dev.hypha.stream.Columns;
import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The readers of all workers, called as the engine calls them, with a clock that the test moves.
final class Readers<T> implements Emitter<T>, Closeable {
    final List<T> events = new ArrayList<>();
    final List<Broken> broken = new ArrayList<>();

    /// The partitions of the last round, by name.
    final Map<String, Source.Supply> supplies = new HashMap<>();

    final List<String> warnings = new ArrayList<>();

    long now;

    private List<byte[]> stored = List.of();
    private int storedEvents;

    /// Whether a partition of the last round had more. A deleted file and its successor have one name in [#supplies].
    private boolean hasMore;

    private final Source<T> source;
    private final Class<T> type;
    private final List<Source.Reader<T>> readers = new ArrayList<>();

    Readers(Source<T> source, Class<T> type, int workers) throws IOException {
        this.source = source;
        this.type = type;
        restore(workers);
    }

    List<byte[]> positions() {
        return readers.stream().map(Source.Reader::position).toList();
    }

    void checkpoint() {
        stored = positions();
        storedEvents = events.size();
    }

    void restore(int workers) throws IOException {
        checkpoint();
        kill(workers);
    }

    /// Goes back to the last checkpoint.
    void kill(int workers) throws IOException {
        List<byte[]> positions = stored;
        events.subList(storedEvents, events.size()).clear();
        close();
        for (int worker = 0; worker < workers; worker++) {
            var context =
                    new Source.Context<>("test", DataType.of(type), worker, workers, positions, Duration.ofSeconds(30));
            readers.add(
                    source instanceof FileSource<T> files
                            ? files.open(context, () -> now, warnings::add)
                            : source.open(context));
        }
    }

    Readers<T> round() throws IOException {
        supplies.clear();
        hasMore = false;
        for (Source.Reader<T> reader : readers) {
            Set<String> ids = new HashSet<>();
            for (Source.Partition<T> partition : reader.partitions()) {
                assertTrue(ids.add(partition.id()), partition::name);
                Source.Supply supply = partition.read(this);
                hasMore |= supply == Source.Supply.MORE || supply == Source.Supply.UNAVAILABLE;
                supplies.merge(partition.name(), supply, (one, other) -> one.compareTo(other) > 0 ? one : other);
            }
        }
        return this;
    }

    /// Reads until nothing is waiting.
    Readers<T> drain() throws IOException {
        for (int rounds = 0; rounds < 2 || hasMore; rounds++) {
            assertTrue(rounds < 2000 + events.size(), supplies::toString); // low thresholds read a few rows a round
            now += 20;
            round();
        }
        return this;
    }

    List<String> reasons() {
        return broken.stream().map(Broken::reason).toList();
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
        for (Source.Reader<T> reader : readers) {
            reader.close();
        }
        readers.clear();
    }
}
