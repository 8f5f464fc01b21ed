package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.TransactionalSinkContract;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.internal.Await;
import dev.hypha.text.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class KafkaSinkTest extends TransactionalSinkContract {
    private Broker broker;
    private String topic;

    @BeforeEach
    void createTopic() throws Exception {
        broker = Broker.running();
        topic = broker.topic(2);
    }

    @Override
    protected KafkaSink<View> sink() {
        return KafkaSink.into(broker.cluster, topic);
    }

    @Override
    protected List<View> visible() {
        return broker.committed(topic);
    }

    @Test
    void aMarkerBehindAnotherOpenTransactionIsFound() throws Exception {
        try (var lane = sink().openTransactions(context(0));
                var other = broker.transaction()) {
            other.send(new Marker(new Topic(broker.cluster, KafkaSink.MARKERS), "other").record(1, Map.of()))
                    .get();
            lane.publish(7, Jobs.views(0, 1));
            var found = new FutureTask<>(() -> {
                try (var again = sink().openTransactions(context(0))) {
                    return again.published();
                }
            });
            Thread.ofPlatform().start(found);
            assertThrows(TimeoutException.class, () -> found.get(1, TimeUnit.SECONDS));
            other.abortTransaction();
            assertEquals(7, found.get());
        }
    }

    @Test
    void markersThatWouldExpireOrAreDamagedEndTheJob() throws Exception {
        KafkaSink<View> expiring = sink().markersIn(broker.topic(1));
        assertHas(
                assertThrows(StreamException.class, () -> expiring.openTransactions(context(0))), "set it to compact");
        sink().openTransactions(context(0)).close();
        try (var producer = broker.cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>(
                            KafkaSink.MARKERS, context(0).lane().getBytes(UTF_8), new byte[] {-1, 0}))
                    .get();
        }
        assertHas(assertThrows(StreamException.class, () -> sink().openTransactions(context(0))), "is not a number");
    }

    @Test
    void aTransactionThatIsAlwaysTooSlowGetsMoreTime() throws Exception {
        KafkaSink<View> hasty = sink().usualTimeout(Duration.ofMillis(500));
        List<View> views = Jobs.views(0, 3);
        Iterable<View> slow = () -> views.stream()
                .peek(_ -> LockSupport.parkNanos(Duration.ofSeconds(1).toNanos()))
                .iterator();

        Await.until(() -> {
            try (var lane = hasty.openTransactions(context(0))) {
                lane.publish(1, slow);
                return true;
            } catch (IOException e) {
                return false;
            }
        });

        assertEquals(Set.copyOf(views), Set.copyOf(visible()));
        assertEquals(3, visible().size());
    }

    @Test
    void aTransactionThatTimesOutBeforeItsCommitIsRepeated() throws Exception {
        DoomedJob.observe(moment -> {
            if (moment == DoomedJob.Moment.MARKER_WRITTEN) {
                visible(); // waits until the broker has aborted the transaction
            }
        });
        try (var lane = DoomedJob.sink(broker.cluster.property("transaction.timeout.ms", "500"), topic)
                .openTransactions(context(0))) {
            assertHas(
                    assertThrows(IOException.class, () -> lane.publish(1, Jobs.views(0, 9))), "transaction.timeout.ms");
        } finally {
            DoomedJob.observe(_ -> {});
        }
        try (var lane = sink().openTransactions(context(0))) {
            assertEquals(0, lane.published());
            lane.publish(1, Jobs.views(0, 9));
        }
        assertEquals(9, visible().size());
    }

    @Test
    void aMistypedTopicIsNotCreated() throws Exception {
        topic = "mistyped";
        assertHas(assertThrows(IOException.class, () -> sink().open(context(0))), "does not exist");
        assertFalse(broker.ask(admin -> admin.listTopics().names()).contains(topic));
    }

    @Test
    void aResultThatIsTooLargeForTheClientOrTheBrokerIsNamed() throws Exception {
        List<View> results = List.of(View.of("/", 1, 1), View.of("x".repeat(2 << 20), 1, 1), View.of("/", 2, 2));
        for (KafkaCluster cluster : List.of(broker.cluster, broker.cluster.property("max.request.size", "9000000"))) {
            try (var lane = KafkaSink.<View>into(cluster, topic).openTransactions(context(0))) {
                RefusedResultsException refusal =
                        assertThrows(RefusedResultsException.class, () -> lane.publish(1, results));
                assertEquals(Set.of(1L), refusal.reasons().keySet());
                assertHas(refusal.getMessage(), "max.message.bytes");
            }
        }
        assertEquals(List.of(), visible());
    }

    @Test
    void aTransactionTimeoutAboveTheBrokersLimitEndsTheJobWithItsRemedy() {
        KafkaSink<View> patient = KafkaSink.into(broker.cluster.property("transaction.timeout.ms", "99000000"), topic);
        assertHas(
                assertThrows(StreamException.class, () -> patient.openTransactions(context(0))), "lower the property");
    }

    @Test
    void theOptionsOfAJobFileLogInAndSetKeys(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("login");
        @SuppressWarnings("unchecked") // it takes any type
        Sink<View> sink = (Sink<View>) new KafkaExtension()
                .sinks()
                .get("kafka")
                .apply(new Options(
                        "",
                        Map.of(
                                "servers",
                                broker.loginAddress,
                                "topic",
                                topic,
                                "key",
                                "page",
                                "properties",
                                Map.of(
                                        "security.protocol",
                                        "SASL_PLAINTEXT",
                                        "sasl.mechanism",
                                        "PLAIN",
                                        "compression.type",
                                        "zstd"),
                                "secret-files",
                                Map.of("sasl.jaas.config", file)),
                        Assertions::fail));
        assertHas(assertThrows(StreamException.class, () -> sink.open(context(0))), "cannot be read");
        for (String wrong : List.of(
                Broker.LOGIN + "username=ali password=barley;",
                Broker.LOGIN + "password=open barley;",
                "barley required;")) {
            Files.writeString(file, wrong);
            String message = assertThrows(StreamException.class, () -> sink.open(context(0)))
                    .getMessage();
            assertFalse(message.contains("barley"), message);
        }
        Files.writeString(file, Broker.LOGIN + "\r\n username=\"ali\" password=\"sesame\";\r\n", UTF_16);
        try (var writer = sink.open(context(0))) {
            writer.write(List.of(View.of("/ü", 1, 1)));
        }
        assertEquals(
                "/ü",
                new String(broker.records(topic, "read_committed").getFirst().key(), UTF_8));
    }
}
