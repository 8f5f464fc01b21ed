package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.DataType;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kafka as others run it: with policies, rights, tokens and interceptors.
@Timeout(180)
@Tag("process")
class ManagedKafkaTest {
    private static final Sink.Context<View> LANE =
            new Sink.Context<>("managed", DataType.of(View.class), Optional.empty());

    @TempDir
    private Path folder;

    @Test
    void theMarkerTopicIsCreatedWhereSmallSegmentsAreRefused() throws Exception {
        Broker broker = Broker.running();
        String topic = broker.topic(1);
        try (var lane = KafkaSink.<View>into(broker.cluster, topic)
                .markersIn("strict-markers")
                .openTransactions(LANE)) {
            lane.publish(1, Jobs.views(0, 1));
        }
        assertEquals(Jobs.views(0, 1), broker.committed(topic));
    }

    @Test
    void eachMissingRightIsNamedAndThoseOfTheManualAreEnough() throws Exception {
        Broker broker = Broker.running();
        String topic = broker.topic(1);
        KafkaSink<View> sink = KafkaSink.<View>into(guest(), topic).markersIn("guest-markers");
        assertRefused("Describe and Write for a sink's", sink);
        grant(ResourceType.TOPIC, topic, "Describe", "Write");
        assertRefused("the transactional ids that begin with 'hypha.'", sink);
        grant(ResourceType.TRANSACTIONAL_ID, "hypha.", "Describe", "Write");
        grant(ResourceType.TOPIC, "guest-markers", "Describe", "Read", "Write", "DescribeConfigs");
        assertRefused("grant the right Create", sink);
        grant(ResourceType.TOPIC, "guest-markers", "Create");
        try (var lane = sink.openTransactions(LANE)) {
            lane.publish(1, Jobs.views(0, 1));
        }
        assertEquals(Jobs.views(0, 1), broker.committed(topic));
    }

    private KafkaCluster guest() throws Exception {
        return Broker.running().as("guest", folder.resolve("login"));
    }

    @Test
    void aJobGoesOnWithTheLoginThatHasReplacedARevokedOne() throws Exception {
        Broker broker = Broker.running();
        String input = broker.topic(1);
        String output = broker.create(input + "-out", 1);
        grant(ResourceType.TOPIC, input, "Describe", "Read", "Write");
        try (RunningStream job = StreamJob.of(Jobs.COPY)
                .source("in", KafkaSource.of(guest(), input))
                .sink("out", KafkaSink.into(guest(), output))
                .workers(1)
                .start()) {
            broker.send(input, 0, Jobs.views(0, 1));
            Jobs.await(job, () -> job.progress().published() == 1);

            var _ = broker.as("ali", folder.resolve("login"));
            broker.revokeAll(input);
            broker.send(input, 0, Jobs.views(1, 2));
            Jobs.await(job, () -> job.progress().published() == 2);
        }
        assertEquals(Jobs.views(0, 2), broker.committed(output));

        assertHas(
                Jobs.failure(StreamJob.of(Jobs.COPY)
                        .source("in", KafkaSource.of(guest(), input))
                        .sink("out", Jobs.into(new ArrayList<>()))),
                "grant Describe and Read");
    }

    @Test
    void aMissingRightForTheGroupIsOnlyAWarning() throws Exception {
        Broker broker = Broker.running();
        String topic = broker.topic(1);
        grant(ResourceType.TOPIC, topic, "Describe", "Read");
        Queue<View> received = new ConcurrentLinkedQueue<>();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try (RunningStream job = StreamJob.of(Jobs.COPY)
                .named("guests")
                .source("in", KafkaSource.of(guest(), topic))
                .sink("out", Jobs.into(received))
                .workers(1)
                .atLeastOnce(new MemoryCheckpointStore(), Duration.ofMillis(100))
                .start()) {
            Jobs.await(job, () -> log.toString(UTF_8).contains("grant Read for that group"));
            broker.send(topic, 0, Jobs.views(0, 2));
            Jobs.await(job, () -> received.size() == 2);
            grant(ResourceType.GROUP, "hypha.guests", "Read");
            Jobs.await(job, () -> broker.offsets("hypha.guests", topic).equals(Map.of(0, 2L)));
        } finally {
            System.setErr(before);
        }
    }

    private static void assertRefused(String expected, KafkaSink<View> sink) {
        assertHas(assertThrows(StreamException.class, () -> sink.openTransactions(LANE)), expected);
    }

    private static void grant(ResourceType type, String prefix, String... rights) throws Exception {
        Broker.running().grant("guest", type, prefix, rights);
    }

    /// Passes records on as code for Kafka 3 does.
    public static final class OldInterceptor implements ConsumerInterceptor<byte[], byte[]> {
        @Override
        @SuppressWarnings("removal") // that constructor is the point
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            return new ConsumerRecords<>(
                    records.partitions().stream().collect(Collectors.toMap(each -> each, records::records)));
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @Test
    void recordsPassAnInterceptorForKafka3() throws Exception {
        Broker broker = Broker.running();
        String topic = broker.topic(1);
        broker.send(topic, 0, Jobs.views(0, 100));
        Queue<View> received = new ConcurrentLinkedQueue<>();
        KafkaCluster intercepted = broker.cluster.property("interceptor.classes", OldInterceptor.class.getName());
        try (RunningStream job = StreamJob.of(Jobs.COPY)
                .source("in", KafkaSource.of(intercepted, topic))
                .sink("out", Jobs.into(received))
                .start()) {
            Jobs.await(job, () -> received.size() >= 100);
        }
        assertEquals(Jobs.views(0, 100), List.copyOf(received));
    }

    @Test
    void aTokenServiceThatIsDownOnlyDelaysTheJob() throws Exception {
        AtomicInteger status = new AtomicInteger(503);
        String token = Stream.of("{\"alg\":\"RS256\"}", "{\"sub\":\"ali\",\"exp\":9999999999}", "signature")
                .map(part -> Base64.getUrlEncoder().withoutPadding().encodeToString(part.getBytes(UTF_8)))
                .collect(Collectors.joining("."));
        HttpServer service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status.get(), 0);
                exchange.getResponseBody()
                        .write((status.get() == 200 ? "{\"access_token\":\"" + token + "\"}" : "{}").getBytes(UTF_8));
            }
        });
        service.start();
        try {
            String url = "http://127.0.0.1:" + service.getAddress().getPort() + "/token";
            System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", url);
            Topic topic = new Topic(
                    KafkaCluster.at(Broker.running().loginAddress)
                            .property("security.protocol", "SASL_PLAINTEXT")
                            .property("sasl.mechanism", "OAUTHBEARER")
                            .property("sasl.oauthbearer.token.endpoint.url", url)
                            .property("sasl.login.retry.backoff.max.ms", "200")
                            .property(
                                    "sasl.login.callback.handler.class",
                                    "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler")
                            .secretFile(
                                    "sasl.jaas.config",
                                    Files.writeString(
                                            folder.resolve("login"),
                                            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId=ali clientSecret=sesame;")),
                    "views");
            assertHas(assertThrows(IOException.class, () -> new TopicAdmin(topic)), "token service");
            status.set(401);
            assertHas(assertThrows(StreamException.class, () -> new TopicAdmin(topic)), "token service");
            status.set(200);
            new TopicAdmin(topic).close();
        } finally {
            service.stop(0);
        }
    }
}
