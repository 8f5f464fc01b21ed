package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Sends long answers in pages, each when the receiver has confirmed an earlier one. So a renewal waits behind a few
/// pages at most, also in the buffers of TCP. Thread safe; never blocks.
final class LongAnswers {
    private static final int PAGE_BYTES = 128 << 10;
    private static final int PAGES_AHEAD = 4;

    /// Shorter answers are sent whole.
    static final int BYTES_MIN = PAGE_BYTES * PAGES_AHEAD;

    /// What may wait for one node before a further answer is refused.
    private static final long WAITING_BYTES_MAX = 64 << 20;

    private static final long SILENCE_MAX_NANOS = Duration.ofSeconds(30).toNanos();

    private final BiConsumer<NodeId, Message> sender;
    private final Map<Key, Outgoing> open = new HashMap<>();

    private record Key(NodeId to, long id) {}

    private static final class Outgoing {
        final byte[] bytes;
        int sent;
        long sentAt;

        Outgoing(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    LongAnswers(BiConsumer<NodeId, Message> sender) {
        this.sender = sender;
    }

    /// Begins an answer, and returns false if too much waits for that node.
    synchronized boolean add(NodeId to, long id, byte[] bytes) {
        long waiting = open.entrySet().stream()
                .filter(each -> each.getKey().to.equals(to))
                .mapToLong(each -> each.getValue().bytes.length)
                .sum();
        if (waiting >= WAITING_BYTES_MAX) {
            return false;
        }
        open.put(new Key(to, id), new Outgoing(bytes));
        for (int page = 0; page < PAGES_AHEAD; page++) {
            sendPage(to, id);
        }
        return true;
    }

    synchronized void sendPage(NodeId to, long id) {
        Key key = new Key(to, id);
        @Nullable Outgoing answer = open.get(key);
        if (answer != null) {
            int offset = answer.sent;
            answer.sent = Math.min(answer.bytes.length, offset + PAGE_BYTES);
            answer.sentAt = System.nanoTime();
            if (answer.sent == answer.bytes.length) {
                open.remove(key);
            }
            sender.accept(
                    to,
                    new Message.Page(
                            id, offset, answer.bytes.length, Arrays.copyOfRange(answer.bytes, offset, answer.sent)));
        }
    }

    /// Forgets the answers whose receivers no longer ask for pages.
    synchronized void tick(long now) {
        open.values().removeIf(each -> now - each.sentAt > SILENCE_MAX_NANOS);
    }
}
