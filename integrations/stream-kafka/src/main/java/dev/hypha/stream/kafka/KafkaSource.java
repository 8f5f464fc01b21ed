package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.Source;

/// A source that reads the committed records of a topic. Each partition has its own event time. Offsets are kept in the
/// job's checkpoints, and in no consumer group. Immutable.
///
/// Values are JSON, unless the events are `String` or `byte[]`. While the brokers do not answer, windows wait.
public final class KafkaSource<T> implements Source<T> {
    final Topic topic;
    final boolean startsAtLatest;
    final boolean acceptsLoss;
    final EventFormat format;

    private KafkaSource(Topic topic, boolean startsAtLatest, boolean acceptsLoss, EventFormat format) {
        this.topic = topic;
        this.startsAtLatest = startsAtLatest;
        this.acceptsLoss = acceptsLoss;
        this.format = format;
    }

    /// Reads a topic from its earliest records.
    public static <T> KafkaSource<T> of(KafkaCluster cluster, String topic) {
        return new KafkaSource<>(new Topic(cluster, topic), false, false, EventFormat.DEFAULT);
    }

    /// Makes a job without a checkpoint start at the topic's end. Partitions that are added later are read in full.
    public KafkaSource<T> fromLatest() {
        return new KafkaSource<>(topic, true, acceptsLoss, format);
    }

    /// Continues with a warning in the log if Kafka has deleted unread records. By default that ends the job.
    public KafkaSource<T> acceptLoss() {
        return new KafkaSource<>(topic, startsAtLatest, true, format);
    }

    /// Sets other names of fields, and how times are written.
    public KafkaSource<T> values(EventFormat values) {
        return new KafkaSource<>(topic, startsAtLatest, acceptsLoss, values);
    }

    /// Includes the topic, because its offsets mean nothing in another one.
    @Override
    public String kind() {
        return "kafka topic " + topic.name();
    }

    @Override
    public boolean isReplayable() {
        return true;
    }

    @Override
    public void check(DataType<T> type) {
        topic.cluster().check();
        var _ = new RecordValues<>(type, format);
    }

    @Override
    public Source.Reader<T> open(Source.Context<T> context) {
        return new TopicReader<>(this, context);
    }
}
