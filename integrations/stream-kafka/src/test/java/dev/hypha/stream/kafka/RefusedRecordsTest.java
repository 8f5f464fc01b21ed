package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.DataType;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Results that a topic cannot take are found, whether or not the sink may read the topic's settings.
@Timeout(240)
@Tag("process")
class RefusedRecordsTest {
    private static final DataType<KafkaRecord<String, String>> WHOLE = KafkaRecord.type(String.class, String.class);

    @TempDir
    Path folder;

    private Broker broker;
    private String output;

    @BeforeEach
    void createTopic() throws Exception {
        broker = Broker.running();
        output = broker.create("t" + UUID.randomUUID(), 1, Map.of("cleanup.policy", "compact"));
    }

    private static KafkaRecord<String, String> resultOf(long number) {
        KafkaRecord<String, String> plain = KafkaRecord.of("k" + number, "" + number);
        return switch ((int) (number % 100)) {
            case 20 -> plain.withTimestamp(Instant.parse("2200-01-01T00:00:00Z"));
            case 50 -> new KafkaRecord<>(Optional.empty(), plain.value(), Optional.empty(), List.of());
            case 80 -> KafkaRecord.of("large", "x".repeat(1_100_000));
            default -> plain;
        };
    }

    @ParameterizedTest
    @CsvSource({"ali, false", "ali, true", "other, false", "other, true"})
    void theOthersArePublished(String user, boolean isExact) throws Exception {
        broker.grant("other", ResourceType.TOPIC, output, "Describe", "Write");
        broker.grant("other", ResourceType.TOPIC, output + "-markers", "All");
        broker.grant("other", ResourceType.TRANSACTIONAL_ID, "hypha.", "Describe", "Write");
        String input = broker.topic(1);
        broker.send(input, 0, Jobs.views(0, 200));
        StreamJob job = StreamJob.of((in, out) -> in.events("in", View.class, KafkaSource.of(broker.cluster, input))
                        .map(WHOLE, view -> resultOf(view.user()))
                        .to(out.sink("out")))
                .sink(
                        "out",
                        KafkaSink.into(broker.as(user, folder.resolve("login")), output)
                                .markersIn(output + "-markers"))
                .refusedTo("out", folder.resolve("refused"))
                .workers(1);

        try (RunningStream running =
                (isExact ? job.exactlyOnce(new MemoryCheckpointStore(), Duration.ofMillis(100)) : job).start()) {
            Jobs.await(
                    running,
                    () -> running.progress().refused() == 6
                            && running.progress().published() >= 194);
        }

        List<String> written = broker.records(output, "read_committed").stream()
                .map(each -> new String(each.value(), UTF_8))
                .toList();
        assertEquals(
                LongStream.range(0, 200)
                        .filter(number -> !Set.of(20L, 50L, 80L).contains(number % 100))
                        .mapToObj(String::valueOf)
                        .toList(),
                isExact || user.equals("ali")
                        ? written
                        : written.reversed().stream().distinct().toList().reversed());
    }

    @Test
    void aDeletedTopicIsNotCreatedAgain() throws Exception {
        var lane = new Sink.Context<>("lane", WHOLE, Optional.empty());
        try (var writer = KafkaSink.<KafkaRecord<String, String>>into(broker.cluster, output)
                .open(lane)) {
            writer.write(List.of(resultOf(1)));
            broker.ask(admin -> admin.deleteTopics(List.of(output)).all());

            Await.until(() -> {
                try {
                    writer.write(List.of());
                    return false;
                } catch (IOException e) {
                    return e.getMessage().contains("does not exist");
                }
            });

            assertThrows(IOException.class, () -> writer.write(List.of(resultOf(2))));
        }
        assertFalse(broker.ask(admin -> admin.listTopics().names()).contains(output));
    }

    @Test
    void aWriterThatOnlyDelegatesGetsItsCallAgain() throws Exception {
        KafkaSink<KafkaRecord<String, String>> kafka = KafkaSink.into(broker.cluster, output);
        Queue<KafkaRecord<String, String>> copies = new ConcurrentLinkedQueue<>();
        Sink<KafkaRecord<String, String>> both = lane -> results -> {
            try (var first = kafka.open(lane)) {
                first.write(results);
            }
            results.forEach(copies::add);
        };
        String input = broker.topic(1);
        broker.send(input, 0, Jobs.views(45, 55));

        try (RunningStream job = StreamJob.of(
                        (in, out) -> in.events("in", View.class, KafkaSource.of(broker.cluster, input))
                                .map(WHOLE, view -> resultOf(view.user()))
                                .to(out.sink("out", both)))
                .refusedTo("out", folder)
                .workers(1)
                .start()) {
            Jobs.await(job, () -> copies.size() == 9);
        }
    }

    @ParameterizedTest
    @CsvSource({"none, 16384, 10000, 9980", "none, 16384, 100000, 99980", "lz4, 262144, 100000, 200000"})
    void oneThatOnlyTheBrokersFindTooLargeIsNamed(String compression, String batch, String limit, int size)
            throws Exception {
        String topic = broker.create("t" + UUID.randomUUID(), 1, Map.of("max.message.bytes", limit));
        KafkaCluster cluster =
                broker.cluster.property("compression.type", compression).property("batch.size", batch);
        byte[] large = new byte[size];
        new Random(1).nextBytes(large);

        try (var writer = KafkaSink.<byte[]>into(cluster, topic)
                .open(new Sink.Context<>("lane", DataType.of(byte[].class), Optional.empty()))) {
            RefusedResultsException refusal = assertThrows(
                    RefusedResultsException.class,
                    () -> writer.write(List.of(new byte[1], large, new byte[1], large, new byte[1])));

            assertEquals(Set.of(1L, 3L), refusal.reasons().keySet());
        }
    }
}
