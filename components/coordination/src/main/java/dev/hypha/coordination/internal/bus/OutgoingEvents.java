package dev.hypha.coordination.internal.bus;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.Message;
import dev.hypha.coordination.internal.net.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/// The unconfirmed events of this node for one subscriber. It never waits: what has no room is dropped. Guarded by
/// the lock of its [Publisher].
final class OutgoingEvents {
    static final int EVENTS_MAX = 10_000;
    private static final int BYTES_MAX = 4 << 20;
    private static final long RESEND_NANOS = Duration.ofSeconds(1).toNanos();

    private final Message.Flow flow;
    private final Deque<String> unconfirmed = new ArrayDeque<>();
    private SubscriberTable.Reachable subscriber;
    private long bytes;
    private long received;
    private long processed;
    private long progressAt;
    private long resendAfter = RESEND_NANOS;

    OutgoingEvents(NodeId self, SubscriberTable.Reachable subscriber) {
        this.flow = new Message.Flow(
                ThreadLocalRandom.current().nextLong(),
                self,
                subscriber.subscriber().id());
        this.subscriber = subscriber;
    }

    Reply.Subscriber subscriber() {
        return subscriber.subscriber();
    }

    NodeId via() {
        return subscriber.via();
    }

    void update(SubscriberTable.Reachable now) {
        subscriber = now;
    }

    int waiting() {
        return unconfirmed.size();
    }

    boolean hasRoom() {
        return unconfirmed.size() < EVENTS_MAX && bytes < BYTES_MAX;
    }

    Message.Event add(String json) {
        if (unconfirmed.isEmpty()) {
            progressAt = System.nanoTime();
        }
        unconfirmed.add(json);
        bytes += json.length();
        return new Message.Event(flow, processed + unconfirmed.size(), processed + 1, json);
    }

    /// Returns the number of events that the receipt confirms for the first time.
    int confirm(Message.Receipt receipt) {
        if (!receipt.flow().equals(flow)) {
            return 0;
        }
        int confirmed = Math.clamp(receipt.processed() - processed, 0, unconfirmed.size());
        if (confirmed > 0 || receipt.received() > received) {
            progressAt = System.nanoTime();
            resendAfter = RESEND_NANOS;
        }
        received = Math.max(received, receipt.received());
        processed += confirmed;
        for (int i = 0; i < confirmed; i++) {
            bytes -= unconfirmed.remove().length();
        }
        return confirmed;
    }

    /// After a silence, repeats the events that may have been lost, and at least the last one to ask for a receipt.
    void resend(long now, Consumer<Message.Event> sender) {
        if (unconfirmed.isEmpty() || now - progressAt < resendAfter) {
            return;
        }
        progressAt = now;
        resendAfter = Math.min(2 * resendAfter, 8 * RESEND_NANOS);
        long sequence = processed;
        for (String json : unconfirmed) {
            if (++sequence > received || sequence == processed + unconfirmed.size()) {
                sender.accept(new Message.Event(flow, sequence, processed + 1, json));
            }
        }
    }
}
