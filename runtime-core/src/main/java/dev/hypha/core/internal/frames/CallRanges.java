package dev.hypha.core.internal.frames;

import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Joins equal frames for consecutive calls into a [RangeFrame], and keeps their order. Not thread-safe.
public final class CallRanges {
    private final Consumer<RangeFrame> peer;
    private final int countMax;
    private @Nullable ControlFrame first;
    private int count;

    public CallRanges(Connection connection) {
        this(connection::send, connection.peer().features());
    }

    CallRanges(Consumer<RangeFrame> peer, long features) {
        this.peer = peer;
        this.countMax = (features & Features.CALL_RANGES) == 0 ? 1 : RangeFrame.COUNT_MAX;
    }

    /// Sends a frame, at the latest on [#finish].
    public void add(ControlFrame next) {
        if (first == null
                || count == countMax
                || next.type() != first.type()
                || next.flags() != first.flags()
                || next.id() != first.id() + count) {
            finish();
            first = next;
        }
        count++;
    }

    public void finish() {
        if (first != null) {
            peer.accept(new RangeFrame(first, count));
            first = null;
            count = 0;
        }
    }
}
