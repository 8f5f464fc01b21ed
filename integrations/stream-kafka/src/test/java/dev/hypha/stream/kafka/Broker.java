package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/// A real broker on loopback, in a JVM that can be killed. All tests share it, as it takes seconds to start.
///
/// The controller has its own JVM, so that it notices the broker's absence. If both restart together, the broker may
/// abort a transaction just as its partitions lose their leader, and then leaves it open for ever.
final class Broker extends Brokers {
    static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static final String RIGHTS = """
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS;User:ali
            """;

    private static Broker shared;

    final String loginAddress = "127.0.0.1:" + FreePorts.next();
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
        super("127.0.0.1:" + FreePorts.next());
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
                listener.name.sasl_plaintext.plain.sasl.jaas.config=%4$s user_ali="sesame" user_guest="please" user_other="please";
                log.dirs=%5$s
                log.cleaner.dedupe.buffer.size=2097152
                log.index.size.max.bytes=65536
                broker.heartbeat.interval.ms=500
                broker.session.timeout.ms=3000
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=1
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.abort.timed.out.transaction.cleanup.interval.ms=%6$s
                %7$s
                """.formatted(
                        address,
                        loginAddress,
                        controllerPort,
                        LOGIN,
                        folder.resolve("data"),
                        Trial.FULL ? 10_000 : 500,
                        RIGHTS));
    }

    static ChildJvm server(Path settings) throws IOException {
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

    String topic(int partitions) throws Exception {
        return create("t" + UUID.randomUUID(), partitions);
    }

    String create(String name, int partitions) throws Exception {
        return create(name, partitions, Map.of());
    }

    String create(String name, int partitions, Map<String, String> settings) throws Exception {
        ask(admin -> admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(settings)))
                .all());
        awaitPartition(name, partitions - 1);
        return name;
    }

    /// The cluster as one of the users `ali`, `guest` and `other`, whose login is written to a file.
    KafkaCluster as(String user, Path login) throws IOException {
        Files.writeString(
                login, LOGIN + "username=" + user + " password=" + (user.equals("ali") ? "sesame" : "please") + ";");
        return KafkaCluster.at(loginAddress)
                .property("security.protocol", "SASL_PLAINTEXT")
                .property("sasl.mechanism", "PLAIN")
                .secretFile("sasl.jaas.config", login);
    }

    void awaitPartition(String topic, int partition) {
        try (var consumer = cluster.consumer()) {
            consumer.endOffsets(List.of(new TopicPartition(topic, partition)));
        }
    }

    static ProducerRecord<byte[], byte[]> record(String topic, int partition, View view) {
        return new ProducerRecord<>(topic, partition, null, new EventJson<>(DataType.of(View.class)).write(view));
    }
}
