package dev.hypha.stream.kafka;

import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;

/// Three servers that are brokers and controllers, each in a JVM. Jobs use TLS with a client certificate and have only
/// the rights that they are granted; the test itself has a plain port and all rights.
final class ThreeBrokers extends Brokers implements AutoCloseable {
    static final List<Integer> IDS = List.of(1, 2, 3);

    final Certificates server;
    final Certificates client;
    final String tlsAddress;
    private final Path folder;
    private final Map<Integer, ChildJvm> jvms = new ConcurrentHashMap<>();

    ThreeBrokers(Path folder) throws Exception {
        super(String.join(",", addresses()));
        this.folder = folder;
        server = Certificates.create(folder, "broker");
        client = Certificates.create(folder, "job");
        List<String> tls = addresses();
        List<String> controllers = addresses();
        tlsAddress = String.join(",", tls);
        for (int id : IDS) {
            Files.writeString(folder.resolve(id + ".properties"), """
                    process.roles=broker,controller
                    node.id=%s
                    listeners=PLAINTEXT://%s,SSL://%s,CONTROLLER://%s
                    listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=%s
                    log.dirs=%s
                    ssl.keystore.location=%s
                    ssl.keystore.password=%s
                    ssl.truststore.type=PEM
                    ssl.truststore.location=%s
                    ssl.client.auth=required
                    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                    super.users=User:ANONYMOUS
                    auto.create.topics.enable=false
                    default.replication.factor=3
                    min.insync.replicas=2
                    offsets.topic.num.partitions=3
                    transaction.state.log.num.partitions=3
                    log.cleaner.dedupe.buffer.size=2097152
                    log.index.size.max.bytes=65536
                    """.formatted(
                            id,
                            address.split(",", -1)[id - 1],
                            tls.get(id - 1),
                            controllers.get(id - 1),
                            IDS.stream()
                                    .map(each -> each + "@" + controllers.get(each - 1))
                                    .collect(Collectors.joining(",")),
                            folder.resolve("data-" + id),
                            server.store(),
                            Certificates.PASSWORD,
                            client.certificate()));
        }
    }

    private static List<String> addresses() {
        return Stream.generate(() -> "127.0.0.1:" + FreePorts.next())
                .limit(IDS.size())
                .toList();
    }

    /// Starts the servers that do not run.
    void start() throws IOException {
        for (int id : IDS) {
            if (!jvms.containsKey(id)) {
                jvms.put(id, Broker.server(folder.resolve(id + ".properties")));
            }
        }
        jvms.values().forEach(jvm -> jvm.await("Kafka Server started"));
    }

    void kill(int id) {
        jvms.remove(id).close();
    }

    void create(NewTopic topic) throws Exception {
        ask(admin -> admin.createTopics(List.of(topic)).all());
        awaitPartitions(topic.name(), partition -> partition.leader() != null);
    }

    void awaitPartitions(String topic, Predicate<TopicPartitionInfo> condition) {
        Await.until(() -> {
            try {
                return ask(admin -> admin.describeTopics(List.of(topic)).allTopicNames())
                        .get(topic)
                        .partitions()
                        .stream()
                        .allMatch(condition);
            } catch (ExecutionException e) {
                return false; // this broker has not heard of the topic yet
            }
        });
    }

    @Override
    public void close() {
        jvms.values().forEach(ChildJvm::close);
    }
}
