package dev.hypha.stream.kafka;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The transactions of a lane that have ended, but are still open in partitions of its topic.
///
/// Kafka 4.4 skips a partition that has no leader when a transaction ends. The lane's next commit there then covers
/// those records too. That is right if they were committed, and publishes them twice if they were aborted.
record HangingTransactions(Topic topic, Map<TopicPartition, ProducerState> open) {
    private static final Logger LOG = LoggerFactory.getLogger(HangingTransactions.class);

    /// Looks for them after the lane's earlier producers were fenced. The marker must be read after this.
    static HangingTransactions find(TopicAdmin admin, Topic topic, String transactionalId)
            throws IOException, InterruptedException {
        List<TopicPartitionInfo> partitions = admin.describe().partitions();
        for (TopicPartitionInfo partition : partitions) {
            if (partition.leader() == null || partition.leader().isEmpty()) {
                throw new IOException("partition " + partition.partition() + " of " + topic
                        + " has no leader; start one of its brokers");
            }
        }
        Optional<TransactionDescription> own = admin.ifAllowed(
                client -> client.describeTransactions(List.of(transactionalId)).description(transactionalId));
        Optional<Map<TopicPartition, PartitionProducerState>> producers =
                admin.ifAllowed(client -> client.describeProducers(partitions.stream()
                                .map(each -> topic.partition(each.partition()))
                                .toList())
                        .all());
        Map<TopicPartition, ProducerState> open = new HashMap<>();
        if (own.isEmpty() || producers.isEmpty()) {
            LOG.warn(
                    "the sink cannot look for hanging transactions in {}, so results may repeat if a partition loses"
                            + " all its brokers; grant Read for that topic",
                    topic);
        } else if (own.get().state() == TransactionState.EMPTY) { // otherwise a later producer has the lane
            producers
                    .get()
                    .forEach((partition, all) -> all.activeProducers().stream()
                            .filter(each -> each.producerId() == own.get().producerId()
                                    && each.producerEpoch() < own.get().producerEpoch()
                                    && each.currentTransactionStartOffset().isPresent())
                            .forEach(each -> open.put(partition, each)));
        }
        return new HangingTransactions(topic, open);
    }

    /// Aborts those that the coordinator has aborted.
    ///
    /// @return the last offsets of the others by partition, which the next markers must keep
    /// @throws IOException while one is left that only an operator may abort
    Map<Integer, Long> settle(TopicAdmin admin, Marker.Content marker) throws IOException, InterruptedException {
        Map<Integer, Long> committed = new HashMap<>();
        for (Map.Entry<TopicPartition, ProducerState> each : open.entrySet()) {
            int partition = each.getKey().partition();
            long start = each.getValue().currentTransactionStartOffset().orElseThrow();
            // A marker of an earlier release cannot tell. Going on may repeat results, but aborting may lose them.
            long last = marker.offsets()
                    .map(all -> all.getOrDefault(partition, -1L))
                    .orElse(start);
            if (start <= last) {
                LOG.warn(
                        "consumers of {} wait at offset {} until the job writes its next result there; do not abort"
                                + " that transaction, or its results are lost",
                        each.getKey(),
                        start);
                committed.put(partition, last);
            } else {
                abort(admin, each.getKey(), each.getValue());
            }
        }
        return committed;
    }

    private void abort(TopicAdmin admin, TopicPartition partition, ProducerState producer)
            throws IOException, InterruptedException {
        AbortTransactionSpec spec = new AbortTransactionSpec(
                partition,
                producer.producerId(),
                (short) producer.producerEpoch(),
                producer.coordinatorEpoch().orElse(0));
        long start = producer.currentTransactionStartOffset().orElseThrow();
        if (admin.ifAllowed(client -> client.abortTransaction(spec).all().thenApply(_ -> true))
                .isEmpty()) {
            throw new IOException(topic + " has left an aborted transaction open, whose results would repeat; run"
                    + " kafka-transactions.sh abort --topic " + topic.name() + " --partition " + partition.partition()
                    + " --start-offset " + start);
        }
        LOG.warn("the brokers had left an aborted transaction open at offset {} of {}; it is closed", start, partition);
    }
}
