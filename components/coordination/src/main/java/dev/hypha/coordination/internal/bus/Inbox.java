package dev.hypha.coordination.internal.bus;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The queue of one subscriber. It accepts the events of each flow once and in order. Thread safe.
final class Inbox {
    /// For all publishers together. An event without room is sent again later.
    private static final long BYTES_MAX = 64 << 20;

    private static final int EVENT_BYTES = 100;
    private static final int RECEIPT_EVERY = 256;
    private static final long FORGET_NANOS = Duration.ofHours(1).toNanos();

    private final BiConsumer<NodeId, Message> sender;
    private final BlockingQueue<Queued> queue = new LinkedTransferQueue<>();
    private final Map<Message.Flow, Position> flows = new HashMap<>();
    private long bytes;

    private record Queued(Position position, String json) {}

    private static final class Position {
        NodeId via;
        long received;
        long processed;
        long reportedAt;
        boolean unreported;

        Position(NodeId via, long first) {
            this.via = via;
            this.received = first - 1;
            this.processed = first - 1;
        }
    }

    Inbox(BiConsumer<NodeId, Message> sender) {
        this.sender = sender;
    }

    synchronized void accept(NodeId via, Message.Event event) {
        Position position = flows.computeIfAbsent(event.flow(), _ -> new Position(via, event.first()));
        position.via = via;
        position.unreported = true;
        if (event.sequence() == position.received + 1 && bytes < BYTES_MAX) {
            position.received++;
            bytes += EVENT_BYTES + event.json().length();
            queue.add(new Queued(position, event.json()));
        }
    }

    /// Waits for the next event, and passes it on.
    void processNext(Consumer<String> consumer) throws InterruptedException {
        Queued next = queue.take();
        consumer.accept(next.json());
        synchronized (this) {
            bytes -= EVENT_BYTES + next.json().length();
            next.position().unreported = true;
            if (++next.position().processed % RECEIPT_EVERY != 0 && next.json().length() < 4096) {
                return;
            }
        }
        sendReceipts(System.nanoTime());
    }

    void sendReceipts(long now) {
        Map<Message, NodeId> receipts = new HashMap<>();
        synchronized (this) {
            flows.forEach((flow, position) -> {
                if (position.unreported) {
                    receipts.put(new Message.Receipt(flow, position.received, position.processed), position.via);
                    position.unreported = false;
                    position.reportedAt = now;
                }
            });
            flows.values()
                    .removeIf(position ->
                            now - position.reportedAt > FORGET_NANOS && position.received == position.processed);
        }
        receipts.forEach((receipt, via) -> sender.accept(via, receipt));
    }
}
