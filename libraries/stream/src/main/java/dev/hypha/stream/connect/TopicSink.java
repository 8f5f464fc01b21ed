package dev.hypha.stream.connect;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.EventBus;
import dev.hypha.coordination.Topic;
import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Sink;

/// A sink that publishes each result on the [EventBus] of its worker's node. It suits live displays. Immutable.
///
/// The job hands each result to the bus at least once, but the bus stores nothing and never waits. A subscriber
/// misses results while it is away, or more than 10,000 events or 4 MB behind, and may see some twice after a
/// recovery. A result of more than 256 KB ends the job. Exactly once is refused.
public final class TopicSink<T> implements Sink<T> {
    private final Topic<? super T> topic;

    private TopicSink(Topic<? super T> topic) {
        this.topic = topic;
    }

    /// Publishes to the subscribers on all nodes and clients.
    public static <T> TopicSink<T> to(String topic) {
        return new TopicSink<>(Topic.everyone(topic, Object.class));
    }

    /// Publishes with the routing of a topic.
    public static <T> TopicSink<T> to(Topic<T> topic) {
        return new TopicSink<>(topic);
    }

    @Override
    public void check(DataType<T> type) {
        if (!DataType.of(topic.type()).raw().isAssignableFrom(type.raw())) {
            throw new IllegalArgumentException("the topic '" + topic.name() + "' has events of "
                    + topic.type().getName() + ", and the results are " + type + "; map them, or choose another topic");
        }
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) {
        EventBus bus = Coordination.of(FunctionSink.runtimeOf(context)).events();
        return results -> results.forEach(result -> bus.publish(topic, result));
    }
}
