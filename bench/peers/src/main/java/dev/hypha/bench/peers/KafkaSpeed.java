package dev.hypha.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.bench.files.AccessLogs;
import dev.hypha.bench.files.HyphaEngine;
import dev.hypha.bench.files.Query;
import dev.hypha.bench.files.View;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.kafka.KafkaCluster;
import dev.hypha.stream.kafka.KafkaSource;
import dev.hypha.stream.spi.EventJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Compares a stream that counts the views of a topic with two bare consumers that only parse them, by the same parser.
/// The broker has a JVM of its own on this machine.
public final class KafkaSpeed {
    private static final int EVENTS = Size.of(Integer.getInteger("hypha.bench.events", 10_000_000), 20_000);
    private static final int PARTITIONS = 4;
    private static final String TOPIC = "views";

    private final String address;

    private KafkaSpeed(String address) {
        this.address = address;
    }

    /// Prints a table.
    public static void main(String[] arguments) throws Exception {
        List<Integer> ports = Ports.free(2);
        try (TempFolder folder = TempFolder.create();
                BenchJvm _ = BenchJvm.start(List.of("-Xmx1g"), Broker.class, settings(folder.path(), ports))) {
            KafkaSpeed speed = new KafkaSpeed("127.0.0.1:" + ports.getFirst());
            speed.fill();
            double bare = Double.MAX_VALUE;
            double stream = Double.MAX_VALUE;
            for (int turn = 0; turn < Size.of(3, 1); turn++) {
                bare = Math.min(bare, Figures.seconds(speed::consume));
                stream = Math.min(stream, speed.count(folder.path().resolve("counts-" + turn)));
            }
            Figures.header("source", "bare consumers, M events/s", "stream, M events/s", "stream / consumers");
            Figures.row("Kafka", EVENTS / 1e6 / bare, EVENTS / 1e6 / stream, bare / stream);
        }
    }

    private static Path settings(Path folder, List<Integer> ports) throws IOException {
        return Files.writeString(
                folder.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%s,CONTROLLER://127.0.0.1:%s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$s
                offsets.topic.replication.factor=1
                log.dirs=%3$s
                """.formatted(ports.get(0), ports.get(1), folder.resolve("data")));
    }

    private void fill() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
        AccessLogs logs = new AccessLogs();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                address,
                "batch.size",
                1 << 18,
                "linger.ms",
                50,
                "max.in.flight.requests.per.connection",
                1);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int event = 0; event < EVENTS; event++) {
                var _ = producer.send(new ProducerRecord<>(
                        TOPIC,
                        event % PARTITIONS,
                        null,
                        AccessLogs.json(logs.next()).getBytes(UTF_8)));
            }
        }
    }

    private void consume() throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (Future<Long> each : threads.<Long>invokeAll(List.of(() -> consume(0), () -> consume(1)))) {
                Figures.check("the number of events", EVENTS / 2L, each.get());
            }
        }
    }

    private long consume(int half) {
        EventJson<View> json = new EventJson<>(DataType.of(View.class));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest", "max.poll.records", 2000);
        long read = 0;
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(TOPIC, half), new TopicPartition(TOPIC, half + 2)));
            while (read < EVENTS / 2) {
                for (var each : consumer.poll(Duration.ofSeconds(1))) {
                    read += json.read(each.value(), 0, each.value().length)
                                    .page()
                                    .isEmpty()
                            ? 0
                            : 1;
                }
            }
        }
        return read;
    }

    /// A topic has no end, so this is the time until the job has read the last event.
    private double count(Path output) throws InterruptedException {
        LongAdder read = new LongAdder();
        StreamProgram program = (in, out) -> HyphaEngine.compute(
                Query.COUNT_JSON,
                in.events(
                                "views",
                                View.class,
                                KafkaSource.<View>of(KafkaCluster.at(address), TOPIC)
                                        .withoutGroup())
                        .filter(_ -> {
                            read.increment();
                            return true;
                        }),
                out,
                output);
        long begun = System.nanoTime();
        try (var _ = StreamJob.of(program).workers(2).start()) {
            while (read.sum() < EVENTS) {
                Thread.sleep(10);
            }
            return (System.nanoTime() - begun) / 1e9;
        }
    }

    /// The broker's JVM.
    static final class Broker {
        private Broker() {}

        static void main(String[] arguments) {
            kafka.tools.StorageTool.execute(
                    new String[] {"format", "-t", "aHlwaGEtYmVuY2hrYWZrYQ", "-c", arguments[0]}, System.out);
            kafka.Kafka.main(arguments);
        }
    }
}
