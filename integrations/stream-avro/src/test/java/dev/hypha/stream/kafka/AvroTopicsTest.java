package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.text.Options;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Avro in the topics of a real broker, with the options of a job file.
@Tag("long")
@Timeout(240)
class AvroTopicsTest {
    private static final String VIEW = """
            {"type":"record","name":"View","fields":[{"name":"page","type":"string"},{"name":"user","type":"long"},
             {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}}]}""";

    @Test
    @SuppressWarnings("unchecked") // a job file has no types either
    void viewsAreCopiedOnceWhileTheRegistryComesAndWhatDoesNotFitGoesAside(@TempDir Path refused) throws Exception {
        Broker broker = Broker.running();
        String input = broker.topic(1);
        String output = broker.topic(1);
        try (var producer = broker.cluster.producer(Map.of())) {
            for (String value : List.of("000000000102610e02", "00000000010261", "00000000010263808080801002")) {
                producer.send(new ProducerRecord<>(input, HexFormat.of().parseHex(value)))
                        .get();
            }
            ProducerRecord<byte[], byte[]> withHeader =
                    new ProducerRecord<>(input, HexFormat.of().parseHex("02620e04"));
            withHeader.headers().add("__value_schema_id", HexFormat.of().parseHex("01" + "00".repeat(15) + "01"));
            producer.send(withHeader).get();
        }
        try (FakeRegistry registry = new FakeRegistry()) {
            registry.add(input + "-value", "AVRO", VIEW);
            registry.answerWith(503);
            Map<String, String> both =
                    Map.of("servers", broker.address, "registry", registry.url(), "value-format", "avro");
            Source<View> source = (Source<View>)
                    new KafkaExtension().sources().get("kafka").apply(options(both, Map.of("topic", input)));
            Sink<View> sink = (Sink<View>) new KafkaExtension()
                    .sinks()
                    .get("kafka")
                    .apply(options(both, Map.of("topic", output, "key", "page")));
            try (RunningStream job = StreamJob.of((in, out) -> in.events("in", View.class, source)
                            .brokenTo(out.sink("broken", KafkaSink.into(broker.cluster, input + "-broken")))
                            .to(out.sink("out", sink)))
                    .refusedTo("out", refused)
                    .workers(1)
                    .exactlyOnce(new MemoryCheckpointStore(), Duration.ofMillis(100))
                    .start()) {
                broker.create(input + "-broken", 1);
                Jobs.awaitExplanation(job, "status 503");
                registry.answerWith(200);
                Jobs.awaitExplanation(job, "register a schema");
                registry.add(output + "-value", "AVRO", VIEW.replace("\"long\"}", "\"int\"}"));
                Jobs.await(
                        job,
                        () -> broker.records(output, "read_committed").size() >= 2
                                && !broker.records(input + "-broken", "read_committed")
                                        .isEmpty());
            }
        }
        assertEquals(
                List.of("a 000000000202610e02", "b 000000000202620e04"),
                broker.records(output, "read_committed").stream()
                        .map(each -> new String(each.key(), UTF_8) + " "
                                + HexFormat.of().formatHex(each.value()))
                        .toList());
        try (Stream<Path> files = Files.list(refused)) {
            assertHas(
                    Files.readString(files.filter(file -> file.toString().endsWith(".json"))
                            .findAny()
                            .orElseThrow()),
                    "the field 'user' must be a whole number of 32 bits");
        }
        assertHas(
                new String(
                        broker.records(input + "-broken", "read_committed")
                                .getFirst()
                                .value(),
                        UTF_8),
                "offset 1\",\"reason\":\"it is not Avro of the schema View: it ends too early\",\"base64\":\"AAAAAAECYQ==");
    }

    private static Options options(Map<String, String> some, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(some);
        all.putAll(more);
        return new Options("", all, Assertions::fail);
    }
}
