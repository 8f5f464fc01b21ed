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
    private final SequencedMap<Long, Outlet> outlets = new LinkedHashMap<>();

    private List<SubscriberTable.Reachable> known = List.of();
    private long published;
    private long delivered;
    private long dropped;

    Publisher(String topic, NodeId self, BiConsumer<NodeId, Message> sender) {
        this.topic = topic;
        this.self = self;
        this.sender = sender;
    }

    synchronized void publish(String json, Routing routing, SubscriberTable table) {
        update(table);
        boolean addressed = false;
        @Nullable Outlet chosen = null;
        for (Outlet outlet : outlets.values()) {
            Reply.Subscriber subscriber = outlet.subscriber();
            if (routing instanceof Routing.One(Selector nodes) && !subscriber.tail()) {
                if (chosen == null && outlet.hasRoom() && nodes.matches(subscriber.labels())) {
                    chosen = outlet;
                }
            } else if (getsCopy(subscriber, routing)) {
                addressed |= !subscriber.tail();
                offer(outlet, json);
            }
        }
        if (chosen != null) {
            outlets.putLast(chosen.subscriber().id(), chosen);
        }
        if (!addressed) {
            offer(chosen, json);
        }
    }

    private boolean getsCopy(Reply.Subscriber subscriber, Routing routing) {
        return routing instanceof Routing.Local
                ? subscriber.node().equals(self)
                : subscriber.tail()
                        || (routing instanceof Routing.Everyone(Selector nodes) && nodes.matches(subscriber.labels()));
    }

    private void offer(@Nullable Outlet outlet, String json) {
        published++;
        if (outlet != null && outlet.hasRoom()) {
            sender.accept(outlet.via(), outlet.add(json));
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
        Map<Long, Outlet> gone = new HashMap<>(outlets);
        for (SubscriberTable.Reachable each : now) {
            gone.remove(each.subscriber().id());
            outlets.computeIfAbsent(each.subscriber().id(), _ -> new Outlet(self, each))
                    .update(each);
        }
        gone.values().forEach(outlet -> dropped += outlet.waiting());
        outlets.keySet().removeAll(gone.keySet());
    }

    synchronized void confirm(Message.Receipt receipt) {
        @Nullable Outlet outlet = outlets.get(receipt.flow().subscription());
        if (outlet != null) {
            delivered += outlet.confirm(receipt);
        }
    }

    synchronized void tick(long now, SubscriberTable table) {
        update(table);
        outlets.values().forEach(outlet -> outlet.resend(now, event -> sender.accept(outlet.via(), event)));
    }

    synchronized TopicStatistics statistics() {
        return new TopicStatistics(
                topic,
                published,
                delivered,
                dropped,
                outlets.values().stream().mapToLong(Outlet::waiting).sum());
    }
}
