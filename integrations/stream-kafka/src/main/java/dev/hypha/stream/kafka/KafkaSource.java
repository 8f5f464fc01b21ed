package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.Source;
import java.util.Optional;
import java.util.function.Function;

/// A source that reads the committed records of a topic. Each partition has its own event time. Offsets are kept in the
/// job's checkpoints; a consumer group only gets a copy. Immutable.
///
/// An event is the value of a record, or a whole [KafkaRecord]. By default values are JSON, unless they are `String` or
/// `byte[]`. While the brokers do not answer, windows wait.
public final class KafkaSource<T> implements Source<T> {
    /// How records become events.
    record Decoding(Formats formats, EventFormat fields, boolean skipsTombstones) {}

    final Topic topic;
    final boolean startsAtLatest;
    final boolean acceptsLoss;
    final Decoding decoding;

    /// The consumer group for the name of a job.
    final Function<String, Optional<String>> group;

    private KafkaSource(
            Topic topic,
            boolean startsAtLatest,
            boolean acceptsLoss,
            Decoding decoding,
            Function<String, Optional<String>> group) {
        this.topic = topic;
        this.startsAtLatest = startsAtLatest;
        this.acceptsLoss = acceptsLoss;
        this.decoding = decoding;
        this.group = group;
    }

    /// Reads a topic from its earliest records.
    public static <T> KafkaSource<T> of(KafkaCluster cluster, String topic) {
        return new KafkaSource<>(
                new Topic(cluster, topic),
                false,
                false,
                new Decoding(Formats.PLAIN, EventFormat.DEFAULT, false),
                job -> Optional.of("hypha." + job));
    }

    /// Makes a job without a checkpoint start at the topic's end. Partitions that are added later are read in full.
    public KafkaSource<T> fromLatest() {
        return new KafkaSource<>(topic, true, acceptsLoss, decoding, group);
    }

    /// Continues with a warning in the log if Kafka has deleted unread records. By default that ends the job.
    public KafkaSource<T> acceptLoss() {
        return new KafkaSource<>(topic, startsAtLatest, true, decoding, group);
    }

    /// Sets other names of fields, and how times are written.
    public KafkaSource<T> values(EventFormat values) {
        return with(new Decoding(decoding.formats, values, decoding.skipsTombstones));
    }

    /// Reads values in a format such as Avro.
    public KafkaSource<T> valueFormat(KafkaFormat format) {
        return with(
                new Decoding(new Formats(decoding.formats.keys(), format), decoding.fields, decoding.skipsTombstones));
    }

    /// Reads the keys of [KafkaRecord]s in a format such as Avro.
    public KafkaSource<T> keyFormat(KafkaFormat format) {
        return with(new Decoding(
                new Formats(format, decoding.formats.values()), decoding.fields, decoding.skipsTombstones));
    }

    /// Ignores records without a value. By default they are broken, unless the events are [KafkaRecord]s.
    public KafkaSource<T> skipTombstones() {
        return with(new Decoding(decoding.formats, decoding.fields, true));
    }

    private KafkaSource<T> with(Decoding changed) {
        return new KafkaSource<>(topic, startsAtLatest, acceptsLoss, changed, group);
    }

    /// Names the consumer group that shows the offsets of the last checkpoint; by default `hypha.` and the job's name.
    /// The job overwrites the group's offsets, and never reads them.
    public KafkaSource<T> group(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of a consumer group must not be blank, was '" + name + "'");
        }
        return new KafkaSource<>(topic, startsAtLatest, acceptsLoss, decoding, _ -> Optional.of(name));
    }

    /// Shows the offsets in no consumer group.
    public KafkaSource<T> withoutGroup() {
        return new KafkaSource<>(topic, startsAtLatest, acceptsLoss, decoding, _ -> Optional.empty());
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
        var _ = new RecordDecoder<>(this, type);
    }

    @Override
    public Source.Reader<T> open(Source.Context<T> context) {
        return new TopicReader<>(this, context);
    }
}
