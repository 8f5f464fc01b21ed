package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Keys, headers, timestamps, tombstones and formats.
@Timeout(120)
@Tag("process")
class KafkaRecordsTest {
    private static final DataType<KafkaRecord<Long, String>> RECORDS = KafkaRecord.type(Long.class, String.class);

    private final List<Object> received = new CopyOnWriteArrayList<>();
    private Broker broker;
    private String topic;

    @BeforeEach
    void createTopic() throws Exception {
        broker = Broker.running();
        topic = broker.topic(1);
    }

    private void send(String key, String value, Long timestamp, Header... headers) throws Exception {
        try (var producer = broker.cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, 0, timestamp, bytes(key), bytes(value), List.of(headers)))
                    .get();
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private <T> Sink<T> sink() {
        return _ -> results -> results.forEach(received::add);
    }

    private List<String> described(String name) {
        return broker.records(name, "read_committed").stream()
                .map(each -> new ProducerRecord<>(
                                "",
                                0,
                                each.timestamp(),
                                each.key() == null ? null : new String(each.key(), UTF_8),
                                each.value() == null ? null : new String(each.value(), UTF_8),
                                each.headers())
                        .toString())
                .toList();
    }

    @Test
    void wholeRecordsAreCopiedWithAllTheirParts() throws Exception {
        long now = System.currentTimeMillis();
        send(
                "7",
                "seven",
                now - 3,
                new RecordHeader("trace", bytes("a")),
                new RecordHeader("flag", null),
                new RecordHeader("raw", new byte[] {-1}),
                new RecordHeader("trace", bytes("ü")));
        send("7", null, now - 2);
        send(null, "", now - 1);
        List<String> sent = described(topic);
        send("seven", "broken", now);
        String aside = broker.topic(1);
        String output = broker.topic(1);
        StreamProgram program = (in, out) -> in.events("in", RECORDS, KafkaSource.of(broker.cluster, topic))
                .brokenTo(out.sink("broken", KafkaSink.into(broker.cluster, aside)))
                .to(out.sink("copy", KafkaSink.into(broker.cluster, output)));
        try (RunningStream job = StreamJob.of(program)
                .workers(1)
                .exactlyOnce(new MemoryCheckpointStore(), Duration.ofMillis(100))
                .start()) {
            Jobs.await(job, () -> job.progress().published() >= 4);
        }
        assertEquals(sent, described(output));
        assertHas(described(aside), "offset 3\",\"reason\":\"its key does not fit");
    }

    @Test
    void aProgramSeesThePartsOfARecord() throws Exception {
        Instant time = Instant.ofEpochMilli(System.currentTimeMillis());
        KafkaRecord<Long, String> written = KafkaRecord.of(7L, "seven")
                .withHeader("trace", "a")
                .withHeader("trace", "ü")
                .withTimestamp(time);
        KafkaRecord<Long, String> tombstone =
                KafkaRecord.<Long, String>tombstone(7L).withTimestamp(time);
        try (var writer = KafkaSink.<KafkaRecord<Long, String>>into(broker.cluster, topic)
                .open(new Sink.Context<>("lane", RECORDS, Optional.empty()))) {
            writer.write(List.of(written, tombstone));
            List<KafkaRecord<Long, String>> future = List.of(written.withTimestamp(time.plus(Duration.ofDays(9))));
            assertHas(assertThrows(RefusedResultsException.class, () -> writer.write(future)), "message.timestamp");
        }
        try (RunningStream job = StreamJob.of(
                        (in, out) -> in.events("in", RECORDS, KafkaSource.of(broker.cluster, topic))
                                .to(out.sink("out", sink())))
                .workers(1)
                .start()) {
            Jobs.await(job, () -> received.size() >= 2);
        }
        assertEquals(List.of(written, tombstone), received);
        assertEquals(
                List.of(Optional.of("ü"), Optional.empty()), List.of(written.header("trace"), written.header("span")));
    }

    @Test
    void aTombstoneDeletesTheRowOfATable() throws Exception {
        send("1", "Oslo", null);
        send("2", "Rome", null);
        send("1", null, null);
        String views = broker.topic(1);
        broker.send(views, 0, Jobs.views(1, 4));
        StreamProgram program = (in, out) -> in.events("views", View.class, KafkaSource.of(broker.cluster, views))
                .timedBy(View::at, Duration.ZERO)
                .keyBy(Long.class, View::user)
                .joinTable(
                        "cities",
                        in.events("cities", RECORDS, KafkaSource.of(broker.cluster, topic))
                                .keyBy(Long.class, row -> row.key().orElseThrow()),
                        KafkaRecord::isTombstone,
                        String.class,
                        (_, row) -> row.map(each -> each.value().orElseThrow()).orElse("unknown"))
                .to(out.sink("out", sink()));
        try (RunningStream job = StreamJob.of(program).workers(1).start()) {
            Jobs.await(job, () -> received.size() >= 2);
        }
        assertEquals(List.of("unknown", "Rome"), received.subList(0, 2));
    }

    private StreamJob texts(KafkaSource<String> source) {
        return StreamJob.of((in, out) -> in.events("in", String.class, source).to(out.sink("out", sink())))
                .workers(1);
    }

    @Test
    void tombstonesAreSkippedOnlyIfTheJobSaysSo() throws Exception {
        send("1", null, null);
        send("2", "two", null);
        KafkaSource<String> source = KafkaSource.of(broker.cluster, topic);
        assertHas(Jobs.failure(texts(source)), "set skip-tombstones");
        try (RunningStream job = texts(source.skipTombstones()).start()) {
            Jobs.await(job, () -> !received.isEmpty());
        }
        assertEquals(List.of("two"), received);
    }

    @Test
    void aRecordThatCannotBeReadNowIsReadLaterInItsPlace() throws Exception {
        for (String value : List.of("a", "new", "c")) {
            send(null, value, null);
        }
        AtomicBoolean isDown = new AtomicBoolean(true);
        KafkaFormat format = new KafkaFormat() {
            @Override
            public <V> Reader<V> reader(DataType<V> type, EventFormat fields) {
                return bytes -> {
                    if (bytes.length > 1 && isDown.get()) {
                        throw new IOException("the registry is down");
                    }
                    return PlainFormat.VALUES.reader(type, fields).read(bytes);
                };
            }

            @Override
            public <V> Writer<V> writer(DataType<V> type, String subject) {
                throw new UnsupportedOperationException();
            }
        };
        try (RunningStream job = texts(
                        KafkaSource.<String>of(broker.cluster, topic).valueFormat(format))
                .start()) {
            Jobs.awaitExplanation(job, "the registry is down");
            Jobs.await(job, () -> received.equals(List.of("a")));
            isDown.set(false);
            Jobs.await(job, () -> received.size() >= 3);
        }
        assertEquals(List.of("a", "new", "c"), received);
    }

    @Test
    void keysThatCannotBeWrittenAreRefusedAtTheStart() {
        KafkaSink<KafkaRecord<Long, String>> keyed =
                KafkaSink.<KafkaRecord<Long, String>>into(broker.cluster, topic).keyedBy("key");
        assertHas(assertThrows(IllegalArgumentException.class, () -> keyed.check(RECORDS)), "its own key");
        KafkaSink<View> formatted = KafkaSink.<View>into(broker.cluster, topic).keyFormat(PlainFormat.VALUES);
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> formatted.check(DataType.of(View.class))),
                "of the type KafkaRecord");
    }
}
