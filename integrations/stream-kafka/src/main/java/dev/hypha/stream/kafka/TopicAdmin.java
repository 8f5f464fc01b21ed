package dev.hypha.stream.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/// Asks the brokers about a topic. An [IOException] may pass; other failures end the job.
final class TopicAdmin implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 10;

    private final Topic topic;
    private final Admin admin;

    TopicAdmin(Topic topic) throws IOException {
        this.topic = topic;
        try {
            this.admin = topic.cluster().admin();
        } catch (KafkaException e) {
            throw KafkaFailures.passing(topic, e);
        }
    }

    TopicDescription describe() throws IOException, InterruptedException {
        return Objects.requireNonNull(
                await(admin.describeTopics(List.of(topic.name())).allTopicNames())
                        .get(topic.name()));
    }

    /// An offset for each of some partitions, by their numbers.
    Map<Integer, Long> offsets(IntStream partitions, OffsetSpec which, IsolationLevel isolation)
            throws IOException, InterruptedException {
        Map<TopicPartition, OffsetSpec> wanted =
                partitions.boxed().collect(Collectors.toMap(topic::partition, _ -> which));
        Map<Integer, Long> offsets = new TreeMap<>();
        await(admin.listOffsets(wanted, new ListOffsetsOptions(isolation)).all())
                .forEach((partition, found) -> offsets.put(partition.partition(), found.offset()));
        return offsets;
    }

    /// Creates the topic with one partition. If it exists, this needs no right to create topics.
    void createIfMissing(Map<String, String> settings) throws IOException, InterruptedException {
        if (await(admin.listTopics().names()).contains(topic.name())) {
            return;
        }
        try {
            await(admin.createTopics(
                            List.of(new NewTopic(topic.name(), Optional.of(1), Optional.empty()).configs(settings)))
                    .all());
        } catch (IOException e) {
            if (!(e.getCause() instanceof ExecutionException failed
                    && failed.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
        // Brokers learn of a new topic a moment later.
        for (int left = 50; left > 0 && !await(admin.listTopics().names()).contains(topic.name()); left--) {
            Thread.sleep(100);
        }
    }

    String setting(String name) throws IOException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        return Objects.requireNonNull(
                        await(admin.describeConfigs(List.of(resource)).all()).get(resource))
                .get(name)
                .value();
    }

    private <V> V await(Future<V> answer) throws IOException, InterruptedException {
        try {
            return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw KafkaFailures.passing(topic, e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ofMillis(1));
    }
}
