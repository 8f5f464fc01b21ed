package dev.hypha.core.internal.caller;

import dev.hypha.spi.internal.NodeThread;
import dev.hypha.transport.OutgoingFrame;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The unwritten calls of one connection whose callee has enough of their kind, so that other calls pass them. Thread
/// safe.
public final class HeldBack {
    /// What a call takes besides its encoded arguments.
    private static final int CALL_BYTES = 256;

    /// Further kinds are not held, so that a faulty callee cannot fill the memory.
    private static final int KINDS_MAX = 4 * 1024;

    private final long bytesMax;

    /// For each kind that is held, its calls in their order, with their sizes.
    private final Map<Long, Map<OutgoingFrame, Long>> kinds = new LinkedHashMap<>();

    private volatile boolean holding;
    private long bytes;

    /// Creates an empty one.
    ///
    /// @param bytesMax from where on spawning threads wait
    public HeldBack(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Whether any kind is held. This is all that most calls ask.
    public boolean isHolding() {
        return holding;
    }

    public synchronized void hold(long kind) {
        if (kinds.size() < KINDS_MAX) {
            kinds.putIfAbsent(kind, new LinkedHashMap<>());
        }
        holding = true;
    }

    /// Keeps a call, if its kind is held.
    public synchronized boolean takes(long kind, OutgoingFrame call) {
        @Nullable Map<OutgoingFrame, Long> calls = kinds.get(kind);
        if (calls != null) {
            long size = (long) CALL_BYTES + call.queuedBytes();
            calls.put(call, size);
            bytes += size;
        }
        return calls != null;
    }

    /// Forgets a call that has ended.
    public synchronized void remove(long kind, OutgoingFrame call) {
        @Nullable Map<OutgoingFrame, Long> calls = kinds.get(kind);
        if (calls != null && calls.remove(call) instanceof Long size) {
            bytes -= size;
            notifyAll();
        }
    }

    /// Stops holding a kind.
    ///
    /// @return its calls
    public synchronized Collection<OutgoingFrame> release(long kind) {
        Map<OutgoingFrame, Long> calls = kinds.getOrDefault(kind, Map.of());
        Collection<OutgoingFrame> released = calls.keySet();
        bytes -= calls.values().stream().mapToLong(Long::longValue).sum();
        kinds.remove(kind);
        holding = !kinds.isEmpty();
        notifyAll();
        return released;
    }

    public synchronized List<Long> kinds() {
        return List.copyOf(kinds.keySet());
    }

    /// Waits while a kind is held and too much is kept. An interrupt ends the wait, and stays set.
    public synchronized void awaitRoom(long kind) {
        try {
            while (bytes > bytesMax && kinds.containsKey(kind) && !NodeThread.isCurrent()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
