package dev.hypha.stream.kafka;

import dev.hypha.stream.StreamException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fills the buffers of a worker's partitions from one consumer, and pauses the partitions whose buffer is full.
///
/// @param partitions grows when partitions are found
record Fetcher(KafkaSource<?> source, Collection<? extends BufferedPartition<?>> partitions, BufferBudget budget)
        implements ClientThread.Work {
    private static final Logger LOG = LoggerFactory.getLogger(Fetcher.class);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int FETCH_BYTES_MIN = 64 << 10;

    @Override
    public void run(ClientThread thread) throws InterruptedException {
        while (partitions.isEmpty()) {
            Thread.sleep(POLL);
            if (!thread.proceed()) {
                return;
            }
        }
        try (KafkaConsumer<byte[], byte[]> consumer = source.topic.cluster().consumer(fetchSizes())) {
            do {
                List<BufferedPartition<?>> current = List.copyOf(partitions);
                assign(consumer, current);
                fetch(consumer, current);
            } while (thread.proceed());
        }
    }

    /// The consumer keeps the last answer for each paused partition.
    private Map<String, String> fetchSizes() {
        return Map.of(
                "max.partition.fetch.bytes",
                String.valueOf(
                        Math.clamp(budget.share(), FETCH_BYTES_MIN, ConsumerConfig.DEFAULT_MAX_PARTITION_FETCH_BYTES)),
                "fetch.max.bytes",
                String.valueOf(Math.clamp(budget.limit(), FETCH_BYTES_MIN, ConsumerConfig.DEFAULT_FETCH_MAX_BYTES)));
    }

    private static void assign(KafkaConsumer<?, ?> consumer, List<BufferedPartition<?>> current) {
        Set<TopicPartition> assigned = consumer.assignment();
        if (assigned.size() < current.size()) {
            consumer.assign(current.stream().map(each -> each.key).toList());
            current.stream()
                    .filter(each -> !assigned.contains(each.key))
                    .forEach(each -> consumer.seek(each.key, each.fetched()));
        }
        consumer.resume(consumer.paused());
        consumer.pause(current.stream()
                .filter(BufferedPartition::needsPause)
                .map(each -> each.key)
                .toList());
    }

    private void fetch(KafkaConsumer<byte[], byte[]> consumer, List<BufferedPartition<?>> current) {
        try {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (BufferedPartition<?> partition : current) {
                // The records' own nextOffsets() are empty after an interceptor that was written for Kafka 3.
                long next = consumer.position(partition.key);
                if (next > partition.fetched()) {
                    partition.add(records.records(partition.key), next);
                    if (partition.fetched() < next) {
                        consumer.seek(partition.key, partition.fetched());
                    }
                }
                partition.lags(consumer.currentLag(partition.key));
            }
        } catch (OffsetOutOfRangeException e) {
            current.stream()
                    .filter(each -> e.partitions().contains(each.key))
                    .forEach(each -> skipOrFail(consumer, each));
        }
    }

    private void skipOrFail(KafkaConsumer<?, ?> consumer, BufferedPartition<?> partition) {
        long first = consumer.beginningOffsets(List.of(partition.key)).getOrDefault(partition.key, 0L);
        if (first <= partition.fetched()) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    source.topic.cluster() + " has lost records of " + partition.key
                            + " before offset " + partition.fetched() + ", which the job has read;"
                            + " to read the topic from its start, give the job or the input a new name");
        }
        String loss = source.topic.cluster() + " has deleted the offsets " + partition.fetched() + " to " + (first - 1)
                + " of " + partition.key + " before the job read them";
        if (!source.acceptsLoss) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    loss + "; raise the topic's retention, and set accept-loss to continue without them");
        }
        LOG.warn("{}; the job continues, because accept-loss is set", loss);
        partition.add(List.of(), first);
        consumer.seek(partition.key, first);
    }
}
