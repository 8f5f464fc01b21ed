package dev.hypha.coordination.internal.bus;

import dev.hypha.coordination.Routing;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.coordination.internal.net.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The [Publisher]s of the topics that this node has used lately. Thread safe.
final class Publishers {
    /// With twice as many, the idle ones that were used longest ago are forgotten.
    static final int KEPT = 5_000;

    private final Function<String, Publisher> factory;
    private final SubscriberTable table;
    private final Map<String, Publisher> byTopic = new ConcurrentHashMap<>();

    /// Those that may have unconfirmed events.
    private final Set<Publisher> busy = ConcurrentHashMap.newKeySet();

    private long deliveredOfForgottenTopics;
    private long droppedOfForgottenTopics;

    Publishers(Function<String, Publisher> factory, SubscriberTable table) {
        this.factory = factory;
        this.table = table;
    }

    void publish(String topic, String json, Routing routing) {
        Publisher publisher = byTopic.computeIfAbsent(topic, factory);
        while (!publisher.publish(json, routing, table)) {
            byTopic.remove(topic, publisher);
            publisher = byTopic.computeIfAbsent(topic, factory);
        }
        if (publisher.isWaiting()) {
            busy.add(publisher);
        }
    }

    void confirm(String topic, Message.Receipt receipt) {
        Optional.ofNullable(byTopic.get(topic)).ifPresent(publisher -> publisher.confirm(receipt));
    }

    boolean areWaiting() {
        return busy.stream().anyMatch(Publisher::isWaiting);
    }

    List<TopicStatistics> statistics() {
        return byTopic.values().stream()
                .map(Publisher::statistics)
                .sorted(Comparator.comparing(TopicStatistics::topic))
                .toList();
    }

    /// The copies of all events so far, by what has become of them.
    synchronized Map<String, Long> totals() {
        List<TopicStatistics> all = statistics();
        return Map.of(
                "delivered",
                deliveredOfForgottenTopics
                        + all.stream().mapToLong(TopicStatistics::delivered).sum(),
                "dropped",
                droppedOfForgottenTopics
                        + all.stream().mapToLong(TopicStatistics::dropped).sum());
    }

    void tick(long now) {
        for (Publisher each : List.copyOf(busy)) {
            each.tick(now, table);
            if (!each.isWaiting()) {
                busy.remove(each);
                if (each.isWaiting()) { // it has published meanwhile
                    busy.add(each);
                }
            }
        }
        if (byTopic.size() - busy.size() > 2 * KEPT) {
            forgetOldest(now);
        }
    }

    private synchronized void forgetOldest(long now) {
        record Aged(Publisher publisher, long nanos) {}
        byTopic.values().stream()
                .map(each -> new Aged(each, now - each.usedAt()))
                .sorted(Comparator.comparingLong(Aged::nanos))
                .skip(KEPT)
                .map(Aged::publisher)
                .filter(Publisher::closeIfIdle)
                .forEach(each -> {
                    TopicStatistics last = each.statistics();
                    byTopic.remove(last.topic(), each);
                    deliveredOfForgottenTopics += last.delivered();
                    droppedOfForgottenTopics += last.dropped();
                });
    }
}
