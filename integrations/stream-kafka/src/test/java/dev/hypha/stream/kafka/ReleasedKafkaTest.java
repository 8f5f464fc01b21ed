package dev.hypha.stream.kafka;

import static dev.hypha.stream.Bags.assertSameBag;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.HalfPublishedJob;
import dev.hypha.stream.Releases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The sink finds the marker that a release has left in Kafka, and the source understands that release's offsets.
@Timeout(180)
@Tag("process")
class ReleasedKafkaTest {
    /// A line for each record: its topic, partition, key and value, separated by tabs.
    private static final String RECORDS = "records.tsv";

    /// A line for each transactional id. The same id fences the producers of the release.
    private static final String PRODUCERS = "producers.txt";

    /// A position names the id of its topic, which no other broker would give to a topic. So only its bytes are kept.
    private static final Position POSITION = new Position(
            new Uuid(0x0102030405060708L, -2),
            new TreeMap<>(Map.of(0, 3L, 1, 0L, 2, 1L << 40)),
            new TreeMap<>(Map.of(1, 77L)));

    @TempDir
    Path folder;

    /// Writes the fixture into a folder: the job's checkpoints, and what the broker has.
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Broker broker = Broker.running();
        HalfPublishedJob.begin(KafkaSink.into(broker.cluster, broker.create("released-views", 1)), folder);
        List<String> lines = new ArrayList<>();
        for (String topic : broker.ask(admin -> admin.listTopics().names())) {
            broker.records(topic, "read_committed")
                    .forEach(each -> lines.add(
                            String.join("\t", topic, "" + each.partition(), text(each.key()), text(each.value()))));
        }
        Files.write(folder.resolve(RECORDS), lines);
        Files.write(folder.resolve(PRODUCERS), producers(broker));
        Files.write(folder.resolve("position"), POSITION.bytes());
        System.exit(0); // the broker ends with this JVM
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "" : new String(bytes, UTF_8);
    }

    private static List<String> producers(Broker broker) throws Exception {
        return broker.ask(admin -> admin.listTransactions().all()).stream()
                .map(each -> each.transactionalId())
                .toList();
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void whatAReleaseHasPublishedIsNotPublishedAgain(String release) throws Exception {
        Releases.unpack(release, "kafka.zip", folder);
        Broker broker = Broker.running();
        String views = broker.topic(1);
        try (TopicAdmin markers = new TopicAdmin(new Topic(broker.cluster, KafkaSink.MARKERS));
                var producer = broker.cluster.producer(Map.of())) {
            markers.createIfMissing(Map.of("cleanup.policy", "compact"), Map.of());
            for (String line : Files.readAllLines(folder.resolve(RECORDS))) {
                String[] cells = line.split("\t", -1);
                producer.send(new ProducerRecord<>(
                                cells[0].equals("released-views") ? views : cells[0],
                                Integer.valueOf(cells[1]),
                                cells[2].getBytes(UTF_8),
                                cells[3].getBytes(UTF_8)))
                        .get();
            }
        }

        HalfPublishedJob.finish(KafkaSink.into(broker.cluster, views), folder);

        assertSameBag(HalfPublishedJob.RESULTS, broker.committed(views), release);
        List<String> unfenced = new ArrayList<>(Files.readAllLines(folder.resolve(PRODUCERS)));
        unfenced.removeAll(producers(broker));
        assertEquals(List.of(), unfenced);
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void theOffsetsOfAReleaseAreUnderstood(String release) throws Exception {
        Releases.unpack(release, "kafka.zip", folder);
        assertEquals(POSITION, Position.read(Files.readAllBytes(folder.resolve("position"))));
    }
}
