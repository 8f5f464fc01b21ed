package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/// Remembers who has taken each pooled buffer.
public final class Buffers {
    private final IdentityHashMap<ByteBuf, Taken> taken = new IdentityHashMap<>();

    /// A use of a buffer.
    ///
    /// @param process the process whose thread has taken it
    /// @param bytes its size
    /// @param by when and where, if the seed is traced
    public record Taken(String process, int bytes, String by) {}

    private Buffers() {}

    private static Buffers ofSeed() {
        return Scheduler.current().state(Buffers.class, Buffers::new);
    }

    @Replaces(ByteBufAllocator.class)
    public static ByteBuf directBuffer(ByteBufAllocator pool, int bytes) {
        return directBuffer(pool, bytes, Integer.MAX_VALUE);
    }

    @Replaces(ByteBufAllocator.class)
    public static ByteBuf directBuffer(ByteBufAllocator pool, int bytes, int bytesMax) {
        ByteBuf buffer = pool.directBuffer(bytes, bytesMax);
        Scheduler scheduler = Scheduler.current();
        ofSeed().taken
                .put(
                        buffer,
                        new Taken(
                                scheduler.thread().process(),
                                bytes,
                                scheduler.trace().callers()));
        return buffer;
    }

    /// Returns the buffers of this seed that were not released.
    public static List<Taken> unreleased() {
        return ofSeed().taken.entrySet().stream()
                .filter(each -> each.getKey().refCnt() > 0)
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparing(Taken::toString))
                .toList();
    }
}
