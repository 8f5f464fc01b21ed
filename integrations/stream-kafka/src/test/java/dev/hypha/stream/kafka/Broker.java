package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/// A real broker on loopback, in a JVM that can be killed. All tests share it, as it takes seconds to start.
///
/// The controller has its own JVM, so that it notices the broker's absence. If both restart together, the broker may
/// abort a transaction just as its partitions lose their leader, and then leaves it open for ever.
final class Broker {
    static final boolean IS_TRIAL = Boolean.getBoolean("hypha.trial");
    static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static final String RIGHTS = """
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS;User:ali
            """;

    private static Broker shared;

    final String address = "127.0.0.1:" + FreePorts.next();
    final String loginAddress = "127.0.0.1:" + FreePorts.next();
    final KafkaCluster cluster = KafkaCluster.at(address);
    private final Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "broker");
    private final ChildJvm controller;
    private ChildJvm jvm;

    /// Refuses small segments as Confluent Cloud does, for topics whose names begin with `strict`.
    public static final class LargeSegments implements CreateTopicPolicy {
        @Override
        public void validate(RequestMetadata request) {
            if (request.topic().startsWith("strict") && request.configs().containsKey("segment.bytes")) {
                throw new PolicyViolationException("segment.bytes must be at least 52428800");
            }
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    static synchronized Broker running() throws Exception {
        if (shared == null) {
            shared = new Broker();
        }
        shared.start();
        return shared;
    }

    private Broker() throws IOException {
        int controllerPort = FreePorts.next();
        Path settings = Files.writeString(folder.resolve("controller.properties"), """
                process.roles=controller
                node.id=2
                listeners=CONTROLLER://127.0.0.1:%s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=2@127.0.0.1:%1$s
                broker.heartbeat.interval.ms=500
                broker.session.timeout.ms=3000
                log.dirs=%2$s
                create.topic.policy.class.name=%3$s
                %4$s
                """.formatted(
                        controllerPort, folder.resolve("metadata"), LargeSegments.class.getName(), RIGHTS));
        controller = server(settings);
        Files.writeString(folder.resolve("server.properties"), """
                process.roles=broker
                node.id=1
                listeners=PLAINTEXT://%s,SASL_PLAINTEXT://%s
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                controller.listener.names=CONTROLLER
                controller.quorum.voters=2@127.0.0.1:%3$s
                sasl.enabled.mechanisms=PLAIN
                listener.name.sasl_plaintext.plain.sasl.jaas.config=%4$s user_ali="sesame" user_guest="please";
                log.dirs=%5$s
                log.cleaner.dedupe.buffer.size=2097152
                log.index.size.max.bytes=65536
                broker.heartbeat.interval.ms=500
                broker.session.timeout.ms=3000
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.abort.timed.out.transaction.cleanup.interval.ms=%6$s
                %7$s
                """.formatted(
                address, loginAddress, controllerPort, LOGIN, folder.resolve("data"), IS_TRIAL ? 10_000 : 500, RIGHTS));
    }

    private static ChildJvm server(Path settings) throws IOException {
        return JvmCommand.of(Broker.class, settings.toString())
                .options("-Xmx768m")
                .start();
    }

    /// Formats the folder with the features of the release, and runs a server.
    public static void main(String[] arguments) {
        ChildJvm.endWithParent();
        System.setProperty("org.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer", "info");
        kafka.tools.StorageTool.execute(
                new String[] {"format", "--ignore-formatted", "-t", "aHlwaGEtdGVzdC1rYWZrYQ", "-c", arguments[0]},
                System.out);
        kafka.Kafka.main(arguments);
    }

    void start() throws Exception {
        if (jvm == null || !jvm.process().isAlive()) {
            jvm = server(folder.resolve("server.properties"));
            controller.await("Kafka Server started");
            jvm.await("Kafka Server started");
        }
    }

    void kill() {
        jvm.close();
    }

    <V> V ask(Function<Admin, Future<V>> question) throws Exception {
        try (Admin admin = cluster.admin()) {
            return question.apply(admin).get();
        }
    }

    String topic(int partitions) throws Exception {
        return create("t" + UUID.randomUUID(), partitions);
    }

    String create(String name, int partitions) throws Exception {
        ask(admin -> admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                .all());
        awaitPartition(name, partitions - 1);
        return name;
    }

    void awaitPartition(String topic, int partition) {
        try (var consumer = cluster.consumer()) {
            consumer.endOffsets(List.of(new TopicPartition(topic, partition)));
        }
    }

    static ProducerRecord<byte[], byte[]> record(String topic, int partition, View view) {
        return new ProducerRecord<>(topic, partition, null, new EventJson<>(DataType.of(View.class)).write(view));
    }

    void send(String topic, int partition, List<View> views) throws Exception {
        try (var producer = cluster.producer(Map.of())) {
            for (var sent : views.stream()
                    .map(view -> producer.send(record(topic, partition, view)))
                    .toList()) {
                sent.get();
            }
        }
    }

    /// A producer in an open transaction.
    KafkaProducer<byte[], byte[]> transaction() {
        var producer =
                cluster.producer(Map.of("transactional.id", UUID.randomUUID().toString()));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    /// Reads all that was written so far. With `read_committed`, it waits for open transactions.
    List<ConsumerRecord<byte[], byte[]>> records(String topic, String isolation) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (var ends = consumer("read_uncommitted");
                var reader = consumer(isolation)) {
            reader.assign(ends.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .toList());
            reader.seekToBeginning(reader.assignment());
            ends.endOffsets(reader.assignment()).forEach((partition, end) -> {
                while (reader.position(partition) < end) {
                    reader.poll(Duration.ofMillis(50)).forEach(records::add);
                }
            });
        }
        return records;
    }

    private KafkaConsumer<byte[], byte[]> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", address, "isolation.level", isolation, "fetch.max.wait.ms", 20),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    List<View> committed(String topic) {
        EventJson<View> json = new EventJson<>(DataType.of(View.class));
        return records(topic, "read_committed").stream()
                .map(each -> json.read(each.value(), 0, each.value().length))
                .toList();
    }
}
