package dev.hypha.stream.kafka;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.Count;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.View;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.kafka.DoomedJob.Moment;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Kills of jobs and of the broker, and silent partitions. `-Dhypha.trial=true` runs the full length, and judges times.
@Timeout(240)
@Tag("trial")
@Tag("long")
@Tag("timed")
class KafkaTrialTest {
    private static final int PARTITIONS = 4;

    @TempDir
    Path folder;

    private final List<Count<String, Window>> counts = new CopyOnWriteArrayList<>();
    private Broker broker;
    private String input;
    private String output;
    private int sent;

    @BeforeEach
    void createTopics() throws Exception {
        broker = Broker.running();
        input = broker.topic(PARTITIONS);
        output = broker.topic(2);
    }

    /// Feeds a job in another JVM until it reaches a moment, and kills it there.
    private void killAt(Moment moment, int passes, int workers, int timeoutMillis) throws Exception {
        String[] arguments = Stream.of(
                        broker.address, input, output, folder.resolve("store"), workers, timeoutMillis, moment, passes)
                .map(Object::toString)
                .toArray(String[]::new);
        try (var producer = broker.cluster.producer(Map.of());
                ChildJvm job = JvmCommand.of(DoomedJob.class, arguments)
                        .options("-Xmx768m")
                        .start()) {
            until(() -> {
                producer.send(Broker.record(input, sent % PARTITIONS, View.of("/", sent, sent)))
                        .get();
                sent++;
                job.assertRuns();
                return job.output().contains(DoomedJob.WAITS);
            });
        }
    }

    @Test
    @Timeout(1800)
    void kafkaKilledPublisher() throws Exception {
        long seed = Trial.SEED;
        Random random = new Random(seed);
        int kills = Trial.size(2, 50);
        for (int kill = 0; kill < kills; kill++) {
            killAt(List.of(Moment.values()).get((kill + 2) % 4), random.nextInt(3), 1 + random.nextInt(3), 5000);
        }
        try (var store = FileCheckpointStore.open(folder.resolve("store"));
                RunningStream job = DoomedJob.copying(folder.resolve("refused"))
                        .source("in", KafkaSource.of(broker.cluster, input))
                        .sink("out", KafkaSink.into(broker.cluster, output))
                        .workers(3)
                        .exactlyOnce(store, Duration.ofMillis(100))
                        .start()) {
            Jobs.await(job, () -> job.progress().events() >= sent);
        }
        List<View> taken = Jobs.views(0, sent).stream()
                .filter(view -> !DoomedJob.isRefused(view))
                .toList();
        assertSameBag(taken, broker.committed(output), "seed " + seed);
        try (Stream<Path> files = Files.list(folder.resolve("refused"))) {
            assertEquals(
                    sent - taken.size(),
                    files.filter(file -> file.toString().endsWith(".json")).count());
        }
        int aborted = broker.records(output, "read_uncommitted").size() - taken.size();
        assertTrue(aborted > 0, "no kill was within a transaction");
        report(kills + " kills, " + sent + " results once each or set aside, " + aborted + " aborted records");
    }

    /// Much larger as JSON than in a checkpoint.
    record Reading(int sensorId, int temperatureCelsius, int relativeHumidity, boolean isLow, boolean isOpen) {}

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    @Timeout(900)
    void kafkaBacklogUnderAQuota(int workers) throws Exception {
        int results = Trial.size(20_000, 300_000);
        ClientQuotaAlteration quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, output)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 400_000.0)));
        broker.ask(admin -> admin.alterClientQuotas(List.of(quota)).all());
        for (int partition = 0; partition < PARTITIONS; partition++) {
            broker.send(input, partition, Jobs.views(0, results / PARTITIONS));
        }

        long begun = System.nanoTime();
        try (RunningStream job = StreamJob.of((in, out) -> in.events("in", View.class)
                        .map(Reading.class, _ -> new Reading(7, 21, 40, false, false))
                        .to(out.sink("out")))
                .source("in", KafkaSource.of(broker.cluster, input))
                .sink("out", KafkaSink.into(broker.cluster.property("client.id", output), output))
                .workers(workers)
                .exactlyOnce(new MemoryCheckpointStore(), Duration.ofSeconds(5))
                .start()) {
            while (broker.records(output, "read_committed").size() < results) {
                assertFalse(job.progress().phase().isEnd(), job.progress()::line);
                Thread.sleep(2_000);
            }
        }

        assertEquals(results, broker.records(output, "read_committed").size());
        report("%d results on %d workers in %.0f s, %d records written"
                .formatted(
                        results,
                        workers,
                        Trial.secondsSince(begun),
                        broker.records(output, "read_uncommitted").size()));
    }

    @Test
    void kafkaAbandonedJob() throws Exception {
        for (Moment moment : Trial.FULL
                ? List.of(Moment.BEFORE_TRANSACTION, Moment.COMMITTED, Moment.RESULTS_WRITTEN)
                : List.of(Moment.BEFORE_TRANSACTION)) {
            killAt(moment, 1, 1, 30_000);
            long killedAt = System.nanoTime();
            boolean isWithin = moment == Moment.RESULTS_WRITTEN;
            assertEquals(
                    isWithin,
                    broker.ask(admin -> admin.listTransactions().all()).stream()
                            .anyMatch(each -> each.state() == TransactionState.ONGOING));
            View foreign = View.of(moment.name(), 0, 0);
            broker.send(output, 0, List.of(foreign));
            broker.send(output, 1, List.of(foreign));
            assertEquals(2, Collections.frequency(broker.committed(output), foreign));
            // Within a transaction, its timeout and the 10 s between the broker's checks come first.
            Trial.limit(
                    "seconds after a kill at " + moment + " until records of others were read",
                    Trial.secondsSince(killedAt),
                    isWithin ? 30 + 10 + 2 : 2);
        }
    }

    private StreamProgram counting(Duration silence, boolean copies) {
        return (in, out) -> {
            var views = in.events("in", View.class, KafkaSource.of(broker.cluster, input))
                    .leftOutAfter(silence)
                    .withClock()
                    .timedBy(View::at, Duration.ZERO);
            views.keyBy(String.class, View::page)
                    .window(Windows.tumbling(Duration.ofSeconds(1)))
                    .count("count")
                    .to(out.sink("counts"));
            if (copies) {
                views.to(out.sink("out"));
            }
        };
    }

    @Test
    void kafkaBrokerAway() throws Exception {
        Duration timeout = Duration.ofSeconds(Trial.size(3, 30));
        CountDownLatch killed = new CountDownLatch(1);
        DoomedJob.observe(moment -> {
            if (moment == Moment.MARKER_WRITTEN && killed.getCount() > 0) {
                broker.kill();
                killed.countDown();
            }
        });
        broker.send(input, 0, Jobs.views(0, 100));
        try (var store = new MemoryCheckpointStore();
                RunningStream job = StreamJob.of(counting(Duration.ofSeconds(2), true))
                        .sink(
                                "out",
                                DoomedJob.sink(
                                        broker.cluster.property("transaction.timeout.ms", "" + timeout.toMillis()),
                                        output))
                        .sink("counts", KafkaSink.into(broker.cluster, broker.topic(1)))
                        .workers(1)
                        .exactlyOnce(store, Duration.ofMillis(100))
                        .start()) {
            Jobs.await(job, () -> killed.getCount() == 0);
            Instant back = Instant.now().plus(timeout.multipliedBy(7).dividedBy(6));
            long checkpoint = job.progress().checkpoint();
            Jobs.await(job, () -> job.progress().checkpoint() > checkpoint + 12);
            Jobs.awaitExplanation(job, "cannot be read now");
            Optional<Instant> held = job.progress().eventTime();
            Jobs.await(
                    job,
                    () -> job.progress().checkpoint() > checkpoint + 20
                            && Instant.now().isAfter(back));
            assertEquals(held, job.progress().eventTime());
            broker.start();
            broker.send(input, 0, Jobs.views(100, 200));
            Jobs.await(job, () -> broker.committed(output).size() >= 200);
            assertEquals(0, job.progress().recoveries());
        } finally {
            DoomedJob.observe(_ -> {});
        }
        assertSameBag(Jobs.views(0, 200), broker.committed(output), "");
        report("200 results once each, of "
                + broker.records(output, "read_uncommitted").size() + " records");
    }

    /// Partition 0 is busy, 1 is empty, 2 goes silent for a time, and the producer of 3 ends.
    @Test
    void kafkaSilentPartitions() throws Exception {
        broker.send(input, 2, List.of(View.of("early", 2, 0)));
        broker.send(input, 3, List.of(View.of("early", 3, 0)));
        try (var producer = broker.cluster.producer(Map.of());
                RunningStream job = StreamJob.of(counting(Duration.ofSeconds(2), false))
                        .sink("counts", Jobs.into(counts))
                        .workers(2)
                        .start()) {
            Jobs.await(job, () -> job.progress().events() == 2);
            long silentAt = System.nanoTime();
            Jobs.await(job, () -> {
                producer.send(Broker.record(input, 0, View.of("busy", 0, 1000))).get();
                return !counts.isEmpty();
            });
            Trial.limit(
                    "seconds until the first window closed, with 2 s of silence allowed",
                    Trial.secondsSince(silentAt),
                    3);
            assertEquals(new Count<>("early", Window.of(0, 1000), 2), counts.getFirst());
            Jobs.await(
                    job,
                    () -> job.progress().explanation().stream()
                            .anyMatch(sentence -> sentence.contains("no longer wait")
                                    && sentence.contains("input 'in'")
                                    && sentence.contains(input + "-2")));
            producer.send(Broker.record(input, 2, View.of("last", 2, 2000))).get();
            long lastAt = System.nanoTime();
            Jobs.await(job, () -> counts.contains(new Count<>("last", Window.of(2_000_000, 2_001_000), 1)));
            Trial.limit("seconds until the window of the last event closed", Trial.secondsSince(lastAt), 3);
        }
    }

    private static void report(String line) {
        if (Trial.FULL) {
            System.out.println("kafka: " + line);
        }
    }
}
