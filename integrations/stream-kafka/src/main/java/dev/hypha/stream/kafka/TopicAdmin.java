package dev.hypha.stream.kafka;

import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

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
    ///
    /// @param preferred further settings, unless the brokers' policy refuses them
    void createIfMissing(Map<String, String> needed, Map<String, String> preferred)
            throws IOException, InterruptedException {
        if (await(admin.listTopics().names()).contains(topic.name())) {
            return;
        }
        Map<String, String> all = new HashMap<>(needed);
        all.putAll(preferred);
        Optional<ApiException> refusal = create(all);
        if (refusal.isPresent()) {
            refusal = create(needed);
        }
        if (refusal.isPresent()) {
            throw KafkaFailures.fatal(topic + " cannot be created: "
                    + refusal.get().getMessage()
                    + (refusal.get() instanceof AuthorizationException ? "; grant the right Create for it, or" : ";")
                    + " create it with one partition and " + needed);
        }
        // Brokers learn of a new topic a moment later.
        for (int left = 50; left > 0 && !await(admin.listTopics().names()).contains(topic.name()); left--) {
            Thread.sleep(100);
        }
    }

    /// Returns why the brokers refuse to create the topic, if they do.
    private Optional<ApiException> create(Map<String, String> settings) throws IOException, InterruptedException {
        try {
            admin.createTopics(List.of(new NewTopic(topic.name(), Optional.of(1), Optional.empty()).configs(settings)))
                    .all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return switch (e.getCause()) {
                case TopicExistsException _ -> Optional.empty();
                case ApiException refusal
                when refusal instanceof PolicyViolationException
                        || refusal instanceof InvalidConfigurationException
                        || refusal instanceof AuthorizationException -> Optional.of(refusal);
                case null, default -> throw KafkaFailures.passing(topic, e);
            };
        }
    }

    /// Sets the offsets of a consumer group in some partitions. Every failure is an [IOException].
    void commit(String group, Map<Integer, Long> offsets) throws IOException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        offsets.forEach((number, offset) -> next.put(topic.partition(number), new OffsetAndMetadata(offset)));
        try {
            admin.alterConsumerGroupOffsets(group, next).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    switch (e.getCause()) {
                        case GroupAuthorizationException _ ->
                            "a right is missing; grant Read for that group, or set group to another one or to none";
                        case UnknownMemberIdException _ -> "other consumers use it; set group to another one";
                        case null -> "its coordinator does not answer";
                        case Throwable other -> "its offsets cannot be set: " + other.getMessage();
                    },
                    e);
        }
    }

    /// Asks for something that the job can do without. Empty if the user lacks the right, or the brokers the feature.
    <V> Optional<V> ifAllowed(Function<Admin, Future<V>> question) throws IOException, InterruptedException {
        try {
            return Optional.of(question.apply(admin).get(PATIENCE_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof AuthorizationException || cause instanceof UnsupportedVersionException) {
                    return Optional.empty();
                }
            }
            throw KafkaFailures.passing(topic, e);
        }
    }

    Map<String, String> settings() throws IOException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        return Objects.requireNonNull(
                        await(admin.describeConfigs(List.of(resource)).all()).get(resource))
                .entries()
                .stream()
                .filter(each -> each.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value, (first, _) -> first));
    }

    /// Empty if the brokers do not tell them, as to a user without the right.
    Map<String, String> settingsIfKnown() throws InterruptedException {
        try {
            return settings();
        } catch (IOException | StreamException e) {
            return Map.of();
        }
    }

    /// The offsets that a consumer group has committed in the topic, by partition.
    Map<Integer, Long> offsetsOf(String group) throws IOException, InterruptedException {
        Map<Integer, Long> offsets = new TreeMap<>();
        ifAllowed(client -> client.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .orElseThrow(() -> KafkaFailures.fatal("the job cannot start at the offsets of the consumer group '"
                        + group + "'; grant Describe for that group"))
                .forEach((partition, committed) -> {
                    if (partition.topic().equals(topic.name()) && committed != null) {
                        offsets.put(partition.partition(), committed.offset());
                    }
                });
        return offsets;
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
