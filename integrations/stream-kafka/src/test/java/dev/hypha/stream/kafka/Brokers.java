package dev.hypha.stream.kafka;

import dev.hypha.stream.DataType;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// What a test does with running brokers, as a user with all rights.
class Brokers {
    final String address;
    final KafkaCluster cluster;

    Brokers(String address) {
        this.address = address;
        this.cluster = KafkaCluster.at(address);
    }

    <V> V ask(Function<Admin, Future<V>> question) throws Exception {
        try (Admin admin = cluster.admin()) {
            return question.apply(admin).get();
        }
    }

    void grant(String user, ResourceType type, String prefix, String... rights) throws Exception {
        List<AclBinding> bindings = Stream.of(rights)
                .map(right -> AclOperation.fromString(right.replace("Configs", "_configs")))
                .map(right -> new AclBinding(
                        new ResourcePattern(type, prefix, PatternType.PREFIXED),
                        new AccessControlEntry("User:" + user, "*", right, AclPermissionType.ALLOW)))
                .toList();
        ask(admin -> admin.createAcls(bindings).all());
        Await.until(() ->
                ask(admin -> admin.describeAcls(AclBindingFilter.ANY).values()).containsAll(bindings));
    }

    void revokeAll(String topicPrefix) throws Exception {
        AclBindingFilter rights = new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.TOPIC, topicPrefix, PatternType.PREFIXED),
                AccessControlEntryFilter.ANY);
        ask(admin -> admin.deleteAcls(List.of(rights)).all());
        Await.until(() -> ask(admin -> admin.describeAcls(rights).values()).isEmpty());
    }

    /// The offsets of a consumer group in a topic, by partition.
    Map<Integer, Long> offsets(String group, String topic) throws Exception {
        return ask(admin -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()).entrySet().stream()
                .filter(each -> each.getKey().topic().equals(topic))
                .collect(Collectors.toMap(
                        each -> each.getKey().partition(),
                        each -> each.getValue().offset()));
    }

    void send(String topic, int partition, List<View> views) throws Exception {
        try (var producer = cluster.producer(Map.of())) {
            for (var sent : views.stream()
                    .map(view -> producer.send(Broker.record(topic, partition, view)))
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
