package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.spi.internal.NodeThread;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.internal.ManagedConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// The unwritten calls of one connection whose callee has enough of their kind, so that other calls pass them. The
/// calls of a kind keep their order. Thread safe.
public final class HeldBack {
    /// What a call takes besides its encoded arguments.
    private static final int CALL_BYTES = 256;

    /// Further kinds are not held, so that a faulty callee cannot fill the memory.
    private static final int KINDS_MAX = 4 * 1024;

    private final ManagedConnection connection;
    private final long bytesMax;

    @GuardedBy("this")
    private final Map<Long, Line> lines = new LinkedHashMap<>();

    private volatile boolean holding;

    @GuardedBy("this")
    private long heldBytes;

    /// The call that has just left its line. Used by the thread that has the right to write.
    private @Nullable OutgoingFrame passing;

    /// The calls of one kind, with their sizes. After its release it stands for them in the connection's queue: it
    /// writes the first one, and queues again.
    private final class Line implements OutgoingFrame {
        private final long kind;
        private final SequencedMap<OutgoingFrame, Long> calls = new LinkedHashMap<>();
        private boolean isHeld;
        private boolean isQueued;
        private @Nullable OutgoingFrame written;

        Line(long kind) {
            this.kind = kind;
        }

        @Override
        public void writeTo(FrameWriter out) {
            @Nullable OutgoingFrame call = next(this);
            written = call;
            if (call != null) {
                connection.sendWithoutWaiting(this);
                passing = call;
                try {
                    call.writeTo(out);
                } finally {
                    passing = null;
                }
            }
        }

        @Override
        public void dropped(CloseReason reason) {
            if (written != null && reason.kind() == CloseReason.Kind.UNENCODABLE) {
                written.dropped(reason);
            }
        }
    }

    public HeldBack(ManagedConnection connection) {
        this.connection = connection;
        this.bytesMax = connection.flow().queuedMax();
    }

    /// Whether any kind is held, or still has calls here. This is all that most calls ask.
    public boolean isHolding() {
        return holding;
    }

    public synchronized void hold(long kind) {
        if (lines.size() < KINDS_MAX) {
            lines.computeIfAbsent(kind, Line::new).isHeld = true;
            holding = true;
        }
    }

    /// Sends the calls of a kind.
    public void release(long kind) {
        @Nullable Line line;
        synchronized (this) {
            line = lines.get(kind);
            if (line == null) {
                return;
            }
            line.isHeld = false;
            if (line.isQueued) {
                return;
            }
            line.isQueued = true;
        }
        connection.sendWithoutWaiting(line);
    }

    /// Keeps a call that is about to be written, if its kind is held or has earlier calls here.
    public synchronized boolean takes(long kind, OutgoingFrame call) {
        @Nullable Line line = lines.get(kind);
        if (line == null || call.equals(passing)) {
            return false;
        }
        long size = sizeOf(call);
        line.calls.put(call, size);
        heldBytes += size;
        return true;
    }

    private synchronized @Nullable OutgoingFrame next(Line line) {
        if (line.isHeld) {
            line.isQueued = false;
            return null;
        }
        if (line.calls.isEmpty()) {
            lines.remove(line.kind);
            holding = !lines.isEmpty();
            notifyAll();
            return null;
        }
        OutgoingFrame first = line.calls.sequencedKeySet().getFirst();
        remove(line.kind, first);
        return first;
    }

    /// What an unwritten call counts for.
    public static long sizeOf(OutgoingFrame call) {
        return (long) CALL_BYTES + call.queuedBytes();
    }

    /// How much more may be unwritten, here and in the connection, before senders wait.
    public synchronized long roomBytes() {
        return bytesMax - heldBytes - connection.flow().queued();
    }

    /// The first calls of each kind.
    public synchronized List<OutgoingFrame> first(int ofEachKind) {
        return lines.values().stream()
                .flatMap(line -> line.calls.keySet().stream().limit(ofEachKind))
                .toList();
    }

    /// Gives the first call and the number of calls of each kind, and returns the number of all.
    public synchronized long count(ObjLongConsumer<OutgoingFrame> counter) {
        long all = 0;
        for (Line line : lines.values()) {
            if (!line.calls.isEmpty()) {
                counter.accept(line.calls.sequencedKeySet().getFirst(), line.calls.size());
                all += line.calls.size();
            }
        }
        return all;
    }

    /// Forgets a call, and returns whether it was here.
    public synchronized boolean remove(long kind, OutgoingFrame call) {
        @Nullable Line line = lines.get(kind);
        @Nullable Long size = line == null ? null : line.calls.remove(call);
        if (size != null) {
            heldBytes -= size;
            if (heldBytes <= bytesMax / 2) {
                notifyAll();
            }
        }
        return size != null;
    }

    /// Waits while a kind has calls here, and too much is unwritten. An interrupt ends the wait, and stays set.
    public synchronized void awaitRoom(long kind) {
        try {
            while (roomBytes() < 0 && heldBytes > 0 && lines.containsKey(kind) && !NodeThread.isCurrent()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Removes all calls, because the connection has closed.
    public synchronized List<OutgoingFrame> close() {
        List<OutgoingFrame> all = lines.values().stream()
                .flatMap(line -> line.calls.keySet().stream())
                .toList();
        lines.clear();
        holding = false;
        notifyAll();
        return all;
    }
}
