package dev.hypha.stream.kafka;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.stream.View;
import dev.hypha.stream.kafka.DoomedJob.Moment;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kafka as it is run: three brokers with TLS and only the rights that the manual lists, and brokers that are killed.
@Tag("long")
@Timeout(900)
class ThreeBrokersTest {
    private static final String USER = "CN=job";
    private static final int PARTITIONS = 6;

    @TempDir
    private static Path folder;

    private static ThreeBrokers brokers;
    private static KafkaTools tools;
    private static Path password;

    private int sent;

    @BeforeAll
    static void startBrokers() throws Exception {
        brokers = new ThreeBrokers(folder);
        tools = new KafkaTools(brokers);
        password = Files.writeString(folder.resolve("password"), Certificates.PASSWORD);
        brokers.start();
        brokers.grant(USER, ResourceType.TOPIC, "in", "Describe", "Read");
        brokers.grant(USER, ResourceType.TOPIC, "out", "Describe", "Read", "Write");
        brokers.grant(USER, ResourceType.TRANSACTIONAL_ID, "hypha.", "Describe", "Write");
        brokers.grant(
                USER, ResourceType.TOPIC, KafkaSink.MARKERS, "Describe", "Read", "Write", "DescribeConfigs", "Create");
    }

    @BeforeEach
    void restartBrokers() throws IOException {
        brokers.start();
    }

    @AfterEach
    void stopObserving() {
        DoomedJob.observe(_ -> {});
    }

    @AfterAll
    static void stopBrokers() {
        brokers.close();
    }

    private static KafkaCluster withTls(Certificates trusted) {
        return KafkaCluster.at(brokers.tlsAddress)
                .property("security.protocol", "SSL")
                .property("ssl.truststore.type", "PEM")
                .property("ssl.truststore.location", trusted.certificate().toString())
                .property("ssl.keystore.location", brokers.client.store().toString())
                .secretFile("ssl.keystore.password", password);
    }

    @Test
    void aCertificateThatIsNotTrustedEndsTheJob() {
        assertHas(
                Jobs.failure(StreamJob.of(Jobs.COPY)
                        .source("in", KafkaSource.of(withTls(brokers.client), "in"))
                        .sink("out", Jobs.into(new ArrayList<>()))),
                "correct the credentials or the certificates");
    }

    private static StreamSpec copyJob() {
        return StreamSpec.parse("""
                name: copy
                program: copy
                delivery: exactly-once
                sources:
                  in: {topic: in, %1$s}}
                sinks:
                  out: {topic: out, %1$s, interceptor.classes: %2$s}}
                execution: {workers: 2, workers-per-node: 1}
                checkpoint: {every: 300ms, store: file, path: '%3$s'}
                """.formatted(
                """
                        type: kafka, servers: '%s', secret-files: {ssl.keystore.password: '%s'}, properties: \
                        {security.protocol: SSL, ssl.truststore.type: PEM, ssl.truststore.location: '%s', \
                        ssl.keystore.location: '%s'""".formatted(brokers.tlsAddress, password, brokers.server.certificate(), brokers.client.store()),
                DoomedJob.class.getName(),
                folder.resolve("checkpoints")));
    }

    @Test
    void aJobOnAClusterPublishesOnceWhileEachBrokerAndANodeAreKilled() throws Exception {
        brokers.create(new NewTopic("in", PARTITIONS, (short) 3));
        brokers.create(new NewTopic("out", 3, (short) 3));
        try (TestCluster nodes = TestCluster.start(3, ClusterTransport.TCP, 1, new ClusterSetup.None());
                var producer = brokers.cluster.producer(Map.of())) {
            nodes.awaitConnected();
            SubmittedStream job = StreamCluster.submit(nodes.client(), copyJob());
            feedUntil(producer, job, () -> job.status().progress().published() > 0);
            // So far the job has had no right for its group.
            brokers.grant(USER, ResourceType.GROUP, "hypha.", "Read");
            for (int id : ThreeBrokers.IDS) {
                AtomicBoolean isKilled = new AtomicBoolean();
                DoomedJob.observe(moment -> {
                    if (moment == (id == 2 ? Moment.MARKER_WRITTEN : Moment.RESULTS_WRITTEN)
                            && !isKilled.getAndSet(true)) {
                        brokers.kill(id);
                    }
                });
                feedUntil(producer, job, isKilled::get);
                if (id == 3) {
                    String driver = job.status().driver().orElseThrow();
                    nodes.kill(job.status().workers().stream()
                            .filter(node -> !node.equals(driver))
                            .findFirst()
                            .orElseThrow());
                }
                int before = sent;
                feedUntil(producer, job, () -> job.status().progress().published() > before + 10);
                brokers.start();
                for (String topic : List.of("in", "out", KafkaSink.MARKERS, "__transaction_state")) {
                    brokers.awaitPartitions(topic, partition -> partition.isr().size() == 3);
                }
            }
            Await.until(() -> job.status().progress().published() >= sent);
            assertTrue(job.status().progress().recoveries() > 0, job.status()::toString);
            assertSameBag(Jobs.views(0, sent), brokers.committed("out"), "");
            Await.until(() -> brokers.offsets("hypha.copy", "in").values().stream()
                            .mapToLong(offset -> offset)
                            .sum()
                    == sent);
            job.pause();
            job.awaitRest();
        }
        brokers.send("in", 0, Jobs.views(0, 7));
        String lag = tools.consumerGroups("--describe --group hypha.copy");
        assertTrue(lag.matches("(?s).*hypha.copy +in +0 +\\d+ +\\d+ +7 .*"), lag);
        assertTrue(lag.matches("(?s).*hypha.copy +in +5 +\\d+ +\\d+ +0 .*"), lag);
    }

    private void feedUntil(KafkaProducer<byte[], byte[]> producer, SubmittedStream job, Callable<Boolean> condition) {
        Await.until(() -> {
            assertEquals(Optional.empty(), job.status().failure());
            producer.send(Broker.record("in", sent % PARTITIONS, View.of("/", sent, sent)))
                    .get();
            sent++;
            return condition.call();
        });
    }

    private static TransactionalSink.Transactions<View> lane(KafkaCluster cluster, String topic) throws IOException {
        return DoomedJob.sink(cluster.property("transaction.timeout.ms", "300000"), topic)
                .openTransactions(new Sink.Context<>(topic, DataType.of(View.class), Optional.empty()));
    }

    /// Opens a lane as a worker does: again and again.
    private static TransactionalSink.Transactions<View> awaitLane(KafkaCluster cluster, String topic) {
        return Await.value(
                        () -> {
                            try {
                                return Optional.of(lane(cluster, topic));
                            } catch (IOException e) {
                                return Optional.<TransactionalSink.Transactions<View>>empty();
                            }
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    /// Lets the second transaction of a lane end while the only broker of its topic is away.
    private static void hang(KafkaCluster cluster, String topic, TransactionState end) throws Exception {
        brokers.create(new NewTopic(topic, Map.of(0, List.of(3))));
        try (var lane = awaitLane(cluster, topic)) {
            lane.publish(1, Jobs.views(0, 1));
            DoomedJob.observe(moment -> {
                if (moment == Moment.RESULTS_WRITTEN) {
                    brokers.kill(3);
                    brokers.awaitPartitions(topic, partition -> partition.leader() == null);
                    if (end == TransactionState.COMPLETE_ABORT) {
                        throw new WorkerLost();
                    }
                }
            });
            lane.publish(2, Jobs.views(1, 2));
        } catch (WorkerLost e) {
            // Closing the lane has aborted the transaction, or opening it again will.
        }
        DoomedJob.observe(_ -> {});
        awaitRefusal("has no leader", cluster, topic);
        brokers.start();
        brokers.awaitPartitions(topic, partition -> partition.leader() != null);
        assertHas(tools.transactions("find-hanging --max-transaction-timeout 0 --topic " + topic), topic);
    }

    /// An error, because the producer swallows the exceptions of an interceptor.
    private static final class WorkerLost extends Error {
        private static final long serialVersionUID = 1;
    }

    private static String awaitRefusal(String part, KafkaCluster cluster, String topic) {
        return Await.value(
                () -> assertThrows(IOException.class, () -> lane(cluster, topic))
                        .getMessage(),
                message -> message.contains(part));
    }

    private static void finish(KafkaCluster cluster, String topic, long published) throws Exception {
        try (var lane = awaitLane(cluster, topic)) {
            assertEquals(published, lane.published());
            lane.publish(2, Jobs.views(1, 2));
            lane.publish(3, Jobs.views(2, 3));
        }
        assertEquals(Jobs.views(0, 3), brokers.committed(topic));
    }

    @Test
    void anAbortedTransactionThatHangsIsClosedByTheCommandInTheMessage() throws Exception {
        KafkaCluster cluster = withTls(brokers.server);
        hang(cluster, "out-by-operator", TransactionState.COMPLETE_ABORT);
        String message = awaitRefusal("kafka-transactions.sh ", cluster, "out-by-operator");
        tools.transactions(message.substring(message.indexOf("abort --topic")));
        finish(cluster, "out-by-operator", 1);
    }

    @Test
    void aSinkThatHasTheRightClosesItItself() throws Exception {
        hang(brokers.cluster, "out-by-sink", TransactionState.COMPLETE_ABORT);
        finish(brokers.cluster, "out-by-sink", 1);
    }

    @Test
    void aCommittedTransactionThatHangsAppearsWithTheNextResult() throws Exception {
        hang(brokers.cluster, "out-committed", TransactionState.COMPLETE_COMMIT);
        finish(brokers.cluster, "out-committed", 2);
    }
}
