package dev.hypha.coordination;

import java.util.List;
import java.util.function.Consumer;

/// Sends events to the subscribers of a topic, on this node or in the whole cluster.
///
/// ```java
/// Topic<String> prices = Topic.everyone("prices.changed", String.class);
/// EventBus bus = Coordination.of(runtime).events();
/// try (Subscription subscription = bus.subscribe(prices, product -> System.out.println(product))) {
///     bus.publish(prices, "apples");
/// }
/// ```
///
/// A subscriber receives each event at most once, and those of one node in order. Events are not stored: they are
/// dropped and counted if a subscriber is unreachable, or more than 10,000 events or 4 MB behind.
public interface EventBus {

    /// Publishes an event without waiting for subscribers.
    ///
    /// @param <E> the type of the event
    /// @param topic its topic
    /// @param event at most 256 KB as JSON; subscribers get copies
    <E> void publish(Topic<E> topic, E event);

    /// Subscribes to a topic, and waits up to a second until the connected nodes know of it. The subscription
    /// survives lost connections.
    ///
    /// @param <E> the type of the events
    /// @param topic the topic
    /// @param consumer called on a thread of its own; its exceptions are logged
    /// @return ends the subscription when it is closed
    <E> Subscription subscribe(Topic<E> topic, Consumer<E> consumer);

    /// Receives a copy of each event of a topic that is not local to another node. Unlike a subscriber, it is never
    /// the one that [Routing.One] chooses, and selectors do not apply.
    ///
    /// @param <E> the type of the events
    /// @param topic the topic
    /// @param consumer called on a thread of its own
    /// @return ends it when it is closed
    <E> Subscription tail(Topic<E> topic, Consumer<E> consumer);

    /// Overrides the routing of the events that this node publishes. The latest matching rule applies.
    ///
    /// @param topics the name of a topic, or a prefix followed by `*`
    /// @param routing where their events go from now on
    /// @return removes the rule when it is closed
    Subscription route(String topics, Routing routing);

    /// Counts the events that this node has published. With over 10,000 topics, those used longest ago are left out.
    ///
    /// @return in the order of the topics' names
    List<TopicStatistics> statistics();
}
