package dev.hypha.coordination.internal.bus;

import dev.hypha.NodeId;
import dev.hypha.Selector;
import dev.hypha.coordination.Routing;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.coordination.internal.net.Message;
import dev.hypha.coordination.internal.net.Reply;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Routes and counts this node's events of one topic. Thread safe.
final class Publisher {
    private final String topic;
    private final NodeId self;
    private final BiConsumer<NodeId, Message> sender;

    /// By subscription. The one whose turn is next comes first.
    private final SequencedMap<Long, OutgoingEvents> outgoingEvents = new LinkedHashMap<>();

    private List<SubscriberTable.Reachable> known = List.of();
    private long published;
    private long delivered;
    private long dropped;
    private volatile long usedAt = System.nanoTime();
    private boolean isClosed;

    Publisher(String topic, NodeId self, BiConsumer<NodeId, Message> sender) {
        this.topic = topic;
        this.self = self;
        this.sender = sender;
    }

    /// Returns false, and does nothing, if it is closed.
    synchronized boolean publish(String json, Routing routing, SubscriberTable table) {
        if (isClosed) {
            return false;
        }
        usedAt = System.nanoTime();
        update(table);
        boolean addressed = false;
        @Nullable OutgoingEvents chosen = null;
        for (OutgoingEvents outgoing : outgoingEvents.values()) {
            Reply.Subscriber subscriber = outgoing.subscriber();
            if (routing instanceof Routing.One(Selector nodes) && !subscriber.tail()) {
                if (chosen == null && outgoing.hasRoom() && nodes.matches(subscriber.labels())) {
                    chosen = outgoing;
                }
            } else if (getsCopy(subscriber, routing)) {
                addressed |= !subscriber.tail();
                offer(outgoing, json);
            }
        }
        if (chosen != null) {
            outgoingEvents.putLast(chosen.subscriber().id(), chosen);
        }
        if (!addressed) {
            offer(chosen, json);
        }
        return true;
    }

    long usedAt() {
        return usedAt;
    }

    /// Whether it has unconfirmed events.
    synchronized boolean isWaiting() {
        for (OutgoingEvents outgoing : outgoingEvents.values()) {
            if (outgoing.waiting() > 0) {
                return true;
            }
        }
        return false;
    }

    synchronized boolean closeIfIdle() {
        isClosed = !isWaiting();
        return isClosed;
    }

    private boolean getsCopy(Reply.Subscriber subscriber, Routing routing) {
        return routing instanceof Routing.Local
                ? subscriber.node().equals(self)
                : subscriber.tail()
                        || (routing instanceof Routing.Everyone(Selector nodes) && nodes.matches(subscriber.labels()));
    }

    private void offer(@Nullable OutgoingEvents outgoing, String json) {
        published++;
        if (outgoing != null && outgoing.hasRoom()) {
            sender.accept(outgoing.via(), outgoing.add(json));
        } else {
            dropped++;
        }
    }

    private void update(SubscriberTable table) {
        List<SubscriberTable.Reachable> now = table.of(topic);
        if (now.equals(known)) {
            return;
        }
        known = now;
        Map<Long, OutgoingEvents> gone = new HashMap<>(outgoingEvents);
        for (SubscriberTable.Reachable each : now) {
            gone.remove(each.subscriber().id());
            outgoingEvents
                    .computeIfAbsent(each.subscriber().id(), _ -> new OutgoingEvents(self, each))
                    .update(each);
        }
        gone.values().forEach(outgoing -> dropped += outgoing.waiting());
        outgoingEvents.keySet().removeAll(gone.keySet());
    }

    synchronized void confirm(Message.Receipt receipt) {
        @Nullable OutgoingEvents outgoing = outgoingEvents.get(receipt.flow().subscription());
        if (outgoing != null) {
            delivered += outgoing.confirm(receipt);
        }
    }

    synchronized void tick(long now, SubscriberTable table) {
        update(table);
        outgoingEvents
                .values()
                .forEach(outgoing -> outgoing.resend(now, event -> sender.accept(outgoing.via(), event)));
    }

    synchronized TopicStatistics statistics() {
        return new TopicStatistics(
                topic,
                published,
                delivered,
                dropped,
                outgoingEvents.values().stream()
                        .mapToLong(OutgoingEvents::waiting)
                        .sum());
    }
}
