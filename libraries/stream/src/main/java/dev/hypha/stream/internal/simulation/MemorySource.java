package dev.hypha.stream.internal.simulation;

import dev.hypha.stream.Broken;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Partitions of events in lists, which are read in portions of random size. Thread safe.
public final class MemorySource implements Source<Object> {
    private static final int PORTION_MAX = 32;

    private final RandomGenerator random;
    private final List<List<Object>> partitions = new ArrayList<>(List.of(new ArrayList<>()));
    private final BitSet ended = new BitSet();

    public MemorySource(RandomGenerator random) {
        this.random = random;
    }

    /// Creates the partitions up to a number.
    public synchronized void partition(int number) {
        while (partitions.size() <= number) {
            partitions.add(new ArrayList<>());
        }
    }

    public synchronized void send(int partition, Object event) {
        if (ended.get(partition)) {
            throw new IllegalStateException("partition " + partition + " has ended");
        }
        partition(partition);
        partitions.get(partition).add(event);
    }

    public synchronized void end(int partition) {
        partition(partition);
        ended.set(partition);
    }

    public synchronized void endAll() {
        ended.set(0, partitions.size());
    }

    @Override
    public String kind() {
        return "memory";
    }

    @Override
    public boolean isReplayable() {
        return true;
    }

    @Override
    public Source.Reader<Object> open(Source.Context<Object> context) {
        Map<Integer, Integer> offsets = new TreeMap<>();
        for (byte[] position : context.positions()) {
            for (ByteReader in = new ByteReader(position); in.hasMore(); ) {
                offsets.put(in.fixed(), in.fixed());
            }
        }
        offsets.keySet().removeIf(partition -> !context.owns(partition));
        return new Share(this, context, offsets);
    }

    private synchronized Source.Supply read(int partition, Map<Integer, Integer> offsets, Emitter<Object> out) {
        List<Object> events = partitions.get(partition);
        int from = offsets.getOrDefault(partition, 0);
        int to = Math.min(events.size(), from + 1 + random.nextInt(PORTION_MAX));
        for (Object event : events.subList(from, to)) {
            if (event instanceof Broken broken) {
                out.broken(broken);
            } else {
                out.emit(event);
            }
        }
        offsets.put(partition, to);
        return to < events.size()
                ? Source.Supply.MORE
                : ended.get(partition) ? Source.Supply.ENDED : Source.Supply.CAUGHT_UP;
    }

    private record Share(MemorySource source, Source.Context<Object> context, Map<Integer, Integer> offsets)
            implements Source.Reader<Object> {
        @Override
        public List<Part> partitions() {
            synchronized (source) {
                return IntStream.range(0, source.partitions.size())
                        .filter(context::owns)
                        .mapToObj(number -> new Part(this, number))
                        .toList();
            }
        }

        @Override
        public boolean isComplete() {
            synchronized (source) {
                return source.ended.cardinality() == source.partitions.size();
            }
        }

        @Override
        public byte[] position() {
            ByteWriter out = new ByteWriter();
            offsets.forEach((partition, offset) -> out.fixed(partition).fixed(offset));
            return out.take();
        }
    }

    private record Part(Share share, int number) implements Source.Partition<Object> {
        @Override
        public String id() {
            return "partition " + number;
        }

        @Override
        public Source.Supply read(Emitter<Object> out) {
            return share.source.read(number, share.offsets, out);
        }
    }
}
