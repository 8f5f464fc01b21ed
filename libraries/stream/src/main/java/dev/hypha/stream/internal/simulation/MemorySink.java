package dev.hypha.stream.internal.simulation;

import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;

/// Keeps results in a list. Thread safe.
public final class MemorySink implements TransactionalSink<Object> {
    private final List<Object> received = new ArrayList<>();
    private final Map<String, Long> markers = new ConcurrentHashMap<>();

    public synchronized List<Object> received() {
        return List.copyOf(received);
    }

    private synchronized void append(Iterable<Object> results) {
        received.addAll(StreamSupport.stream(results.spliterator(), false).toList());
    }

    private synchronized void commit(String lane, long number, Iterable<Object> results) {
        if (markers.getOrDefault(lane, 0L) < number) {
            append(results);
            markers.put(lane, number);
        }
    }

    @Override
    public Sink.Writer<Object> open(Sink.Context<Object> context) {
        return this::append;
    }

    @Override
    public TransactionalSink.Transactions<Object> openTransactions(Sink.Context<Object> context) {
        return new TransactionalSink.Transactions<>() {
            @Override
            public long published() {
                return markers.getOrDefault(context.lane(), 0L);
            }

            @Override
            public void publish(long number, Iterable<Object> results) {
                commit(context.lane(), number, results);
            }
        };
    }
}
