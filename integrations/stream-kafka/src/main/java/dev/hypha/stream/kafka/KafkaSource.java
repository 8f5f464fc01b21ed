package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.spi.Source;
import java.time.Instant;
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
    final StartOffsets start;
    final boolean acceptsLoss;
    final Decoding decoding;

    /// The consumer group for the name of a job.
    final Function<String, Optional<String>> group;

    private KafkaSource(
            Topic topic,
            StartOffsets start,
            boolean acceptsLoss,
            Decoding decoding,
            Function<String, Optional<String>> group) {
        this.topic = topic;
        this.start = start;
        this.acceptsLoss = acceptsLoss;
        this.decoding = decoding;
        this.group = group;
    }

    /// Reads a topic from its earliest records.
    public static <T> KafkaSource<T> of(KafkaCluster cluster, String topic) {
        return new KafkaSource<>(
                new Topic(cluster, topic),
                StartOffsets.EARLIEST,
                false,
                new Decoding(Formats.PLAIN, EventFormat.DEFAULT, false),
                job -> Optional.of("hypha." + job));
    }

    /// Makes a job without a checkpoint start at the topic's end. Partitions that are added later are read in full.
    public KafkaSource<T> fromLatest() {
        return new KafkaSource<>(topic, StartOffsets.LATEST, acceptsLoss, decoding, group);
    }

    /// Makes a job without a checkpoint start, in each partition, at the first record whose timestamp is not before a
    /// time, or else at the end.
    public KafkaSource<T> from(Instant time) {
        return new KafkaSource<>(topic, StartOffsets.at(time), acceptsLoss, decoding, group);
    }

    /// Makes a job without a checkpoint start at the offsets that a consumer group has committed, as when it replaces
    /// that group's consumers. A partition without one is read in full. The job ends if the group has none at all.
    public KafkaSource<T> fromGroup(String name) {
        return new KafkaSource<>(topic, StartOffsets.ofGroup(topic, checkedGroup(name)), acceptsLoss, decoding, group);
    }

    /// Continues with a warning in the log if Kafka has deleted unread records. By default that ends the job.
    public KafkaSource<T> acceptLoss() {
        return new KafkaSource<>(topic, start, true, decoding, group);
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
        return new KafkaSource<>(topic, start, acceptsLoss, changed, group);
    }

    /// Names the consumer group that shows the offsets of the last checkpoint; by default `hypha.` and the job's name.
    /// The job overwrites the group's offsets, and reads them only for [#fromGroup].
    public KafkaSource<T> group(String name) {
        Optional<String> named = Optional.of(checkedGroup(name));
        return new KafkaSource<>(topic, start, acceptsLoss, decoding, _ -> named);
    }

    private static String checkedGroup(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of a consumer group must not be blank, was '" + name + "'");
        }
        return name;
    }

    /// Shows the offsets in no consumer group.
    public KafkaSource<T> withoutGroup() {
        return new KafkaSource<>(topic, start, acceptsLoss, decoding, _ -> Optional.empty());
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
