package dev.hypha.stream.kafka;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.Broken;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("process")
class KafkaSourceTest {
    private final MemoryCheckpointStore store = new MemoryCheckpointStore();
    private final Queue<View> received = new ConcurrentLinkedQueue<>();
    private Broker broker;
    private String topic;
    private KafkaSource<View> source;

    @BeforeEach
    void createTopic() throws Exception {
        broker = Broker.running();
        topic = broker.topic(2);
        source = KafkaSource.of(broker.cluster, topic);
    }

    private StreamJob copy() {
        return StreamJob.of(Jobs.COPY)
                .source("in", source)
                .sink("out", Jobs.into(received))
                .workers(1)
                .atLeastOnce(store, Duration.ofMillis(100));
    }

    private void copyUntil(int workers, int total) throws Exception {
        try (RunningStream job = copy().workers(workers).start()) {
            Jobs.await(job, () -> received.size() >= total);
        }
    }

    private void grow(int partitions) throws Exception {
        broker.ask(admin -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                .all());
        broker.awaitPartition(topic, partitions - 1);
    }

    @Test
    void anyNumberOfWorkersContinuesAtTheCheckpoint() throws Exception {
        int total = 0;
        for (int workers : List.of(2, 3, 1)) {
            broker.send(topic, 0, Jobs.views(total, total + 10));
            broker.send(topic, 1, Jobs.views(total + 10, total + 3000));
            total += 3000;
            copyUntil(workers, total);
        }
        assertSameBag(Jobs.views(0, total), received, "");
        source = KafkaSource.of(broker.cluster, "another");
        assertHas(assertThrows(StreamException.class, copy()::start), "HYP-STREAM-003");
    }

    @Test
    void aJobStartsAtTheOffsetsOfAGroupAndThenKeepsItsOwn() throws Exception {
        source = source.fromGroup(topic);
        broker.send(topic, 0, Jobs.views(0, 5));
        broker.send(topic, 1, Jobs.views(5, 7));
        assertHas(Jobs.failure(copy().named("mistyped")), "has no offsets in the topic");
        broker.ask(admin -> admin.alterConsumerGroupOffsets(
                        topic, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(3)))
                .all());

        copyUntil(2, 4);
        broker.send(topic, 0, Jobs.views(7, 8));
        copyUntil(1, 5);

        assertSameBag(Jobs.views(3, 8), received, "");
    }

    @Test
    void aJobStartsAtATime() throws Exception {
        Instant start = Instant.now().minusSeconds(60);
        try (var producer = broker.cluster.producer(Map.of())) {
            for (int number = 0; number < 4; number++) { // the first partition has only earlier records
                byte[] value = Broker.record(
                                topic, 0, Jobs.views(number, number + 1).getFirst())
                        .value();
                producer.send(new ProducerRecord<>(
                                topic, Math.min(number, 1), start.toEpochMilli() + number - 2, null, value))
                        .get();
            }
        }
        source = source.from(start);

        copyUntil(1, 2);
        broker.send(topic, 0, Jobs.views(4, 5));
        copyUntil(1, 3);

        assertEquals(Jobs.views(2, 5), List.copyOf(received));
    }

    @Test
    void aBrokenRecordReachesAnotherTopicAsItWas() throws Exception {
        String aside = broker.topic(1);
        try (var producer = broker.cluster.producer(Map.of())) {
            var broken = new ProducerRecord<>(topic, 1, new byte[] {-1}, "no JSON".getBytes(UTF_8));
            broken.headers().add("tenant", "acme".getBytes(UTF_8)).add("empty", null);
            producer.send(broken).get();
        }

        try (RunningStream job = StreamJob.of((in, out) -> in.events("in", View.class, source)
                        .brokenRecordsTo(out.sink("broken", KafkaSink.into(broker.cluster, aside)))
                        .to(out.sink("out", Jobs.into(received))))
                .workers(1)
                .start()) {
            Jobs.await(job, () -> job.progress().published() == 1);
        }

        var copy = broker.records(aside, "read_committed").getFirst();
        assertArrayEquals(new byte[] {-1}, copy.key());
        assertEquals("no JSON", new String(copy.value(), UTF_8));
        assertHas(
                Stream.of(copy.headers().toArray())
                        .map(each -> new KafkaRecord.Header(each.key(), Optional.ofNullable(each.value())))
                        .toList()
                        .toString(),
                "[tenant=acme, empty, hypha.origin=" + topic + "-1, offset 0, hypha.reason=it is not valid JSON");
    }

    @Test
    void aGroupShowsTheCheckpointedOffsetsButIsNeverRead() throws Exception {
        source = source.group(topic);
        broker.send(topic, 0, Jobs.views(0, 3));
        try (RunningStream job = copy().workers(2).start()) {
            Jobs.await(job, () -> broker.offsets(topic, topic).equals(Map.of(0, 3L, 1, 0L)));
        }
        broker.send(topic, 0, Jobs.views(3, 5));
        broker.ask(admin -> admin.alterConsumerGroupOffsets(
                        topic, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(5)))
                .all());
        copyUntil(1, 5);
        assertEquals(Jobs.views(0, 5), List.copyOf(received));
    }

    @Test
    void aBacklogLargerThanTheBufferArrivesInOrderAfterAPause() throws Exception {
        List<View> large = LongStream.range(0, 120)
                .mapToObj(number -> View.of("x".repeat(100_000), number, 0))
                .toList();
        try (RunningStream job = copy().start()) {
            Jobs.await(job, () -> job.progress().checkpoint() > 0);
            job.pause();
            broker.send(topic, 0, large);
            job.resume();
            Jobs.await(job, () -> received.size() >= large.size());
        }
        assertEquals(
                large.stream().map(View::user).toList(),
                received.stream().map(View::user).toList());
    }

    @Test
    void latestSkipsOldRecordsButNoneOfLaterPartitions() throws Exception {
        broker.send(topic, 0, Jobs.views(-5, 0));
        source = source.fromLatest();
        try (RunningStream job = copy().start()) {
            Jobs.await(job, () -> job.progress().checkpoint() > 1);
            Jobs.awaitExplanation(job, "keeps up");
            grow(3);
            broker.send(topic, 2, Jobs.views(0, 5));
            Jobs.await(job, () -> received.size() >= 5);
        }
        grow(4);
        broker.send(topic, 3, Jobs.views(5, 10));
        broker.send(topic, 0, Jobs.views(10, 15));
        copyUntil(2, 15);
        assertSameBag(Jobs.views(0, 15), received, "");
    }

    @Test
    void anOpenTransactionIsNoSilenceAndAnAbortedOneIsNotRead() throws Exception {
        try (var producer = broker.transaction()) {
            producer.send(Broker.record(topic, 0, View.of("aborted", 0, 0))).get();
            producer.send(Broker.record(topic, 1, View.of("aborted", 0, 0))).get();
            broker.send(topic, 0, Jobs.views(0, 2));
            try (RunningStream job = copy().start()) {
                Jobs.awaitExplanation(job, "behind an open transaction");
                assertEquals(List.of(), List.copyOf(received));
                producer.abortTransaction();
                Jobs.awaitExplanation(job, "keeps up");
            }
        }
        assertEquals(Jobs.views(0, 2), List.copyOf(received));
    }

    @Test
    void deletedRecordsEndTheJobUntilTheLossIsAccepted() throws Exception {
        broker.send(topic, 0, Jobs.views(0, 2));
        copyUntil(1, 2);
        broker.send(topic, 0, Jobs.views(2, 10));
        broker.ask(admin -> admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(8)))
                .all());
        assertHas(Jobs.failure(copy()), "deleted the offsets 2 to 7 of " + topic + "-0");
        source = source.acceptLoss();
        copyUntil(1, 4);
        assertEquals(List.of(0L, 1L, 8L, 9L), received.stream().map(View::user).toList());
    }

    @Test
    void aMissingTopicIsAwaitedButNotTakenForItsPredecessor() throws Exception {
        broker.send(topic, 0, Jobs.views(0, 2));
        copyUntil(1, 2);
        broker.ask(admin -> admin.deleteTopics(List.of(topic)).all());
        try (RunningStream job = copy().start()) {
            Jobs.awaitExplanation(job, "does not exist");
        }
        broker.send(broker.create(topic, 2), 0, Jobs.views(0, 10));
        assertHas(Jobs.failure(copy()), "was created again");
    }

    @Test
    void badRecordsEndTheJobOrGoAsideWithTheirBytes() throws Exception {
        List<byte[]> bad = Arrays.asList(
                new byte[] {-1, 0, 7},
                null,
                new byte[0],
                "{\"page\":".getBytes(UTF_8),
                "null".getBytes(UTF_8),
                "[".repeat(5000).getBytes(UTF_8));
        try (var producer = broker.cluster.producer(Map.of())) {
            for (byte[] value : bad) {
                producer.send(new ProducerRecord<>(topic, 1, null, value)).get();
            }
        }
        broker.send(topic, 1, Jobs.views(0, 1));
        assertHas(Jobs.failure(copy()), topic + "-1, offset 0");
        List<Broken> broken = new CopyOnWriteArrayList<>();
        try (RunningStream job = StreamJob.of((in, out) -> in.events("in", View.class, source)
                        .brokenTo(out.sink("broken"))
                        .to(out.sink("out")))
                .sink("out", Jobs.into(received))
                .sink("broken", Jobs.into(broken))
                .workers(1)
                .start()) {
            Jobs.await(job, () -> !received.isEmpty());
        }
        assertEquals(bad.size(), broken.size());
        assertEquals("ff0007", HexFormat.of().formatHex(broken.getFirst().bytes()));
    }
}
