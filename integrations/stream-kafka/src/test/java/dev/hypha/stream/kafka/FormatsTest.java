package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Source;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Test;

class FormatsTest {
    private static final Position POSITION = new Position(new Uuid(1, 2), Map.of(0, 5L, 1, 6L), Map.of(0, 9L));

    @Test
    void aWorkerThatNeverReachedTheBrokersStartsWhereTheOthersDid() {
        Position restored = Position.restore(new Source.Context<>(
                "job",
                DataType.of(View.class),
                0,
                1,
                List.of(Position.UNKNOWN.bytes(), POSITION.bytes()),
                Duration.ZERO));
        assertEquals(
                List.of(9L, 6L, 0L), Stream.of(0, 1, 2).map(restored::offset).toList());
    }

    @Test
    void damagedPositionsNeverReadAsTheOriginal() {
        byte[] bytes = POSITION.bytes();
        assertEquals(POSITION, Position.read(bytes));
        assertThrows(StreamException.class, () -> Position.read(Arrays.copyOf(bytes, bytes.length + 1)));
        for (int at = 0; at < bytes.length; at++) {
            byte[] cut = Arrays.copyOf(bytes, at);
            assertThrows(StreamException.class, () -> Position.read(cut));
            byte[] changed = bytes.clone();
            changed[at] = (byte) ~changed[at];
            try {
                assertNotEquals(POSITION, Position.read(changed));
            } catch (StreamException e) {
                assertHas(e, "unknown format");
            }
        }
    }

    @Test
    void theOffsetsOfAMarkerKeepTheirStoredForm() {
        Marker marker = new Marker(new Topic(KafkaCluster.at("localhost:1"), "markers"), "lane");
        Header written = marker.record(4, Map.of(3, 7L, 0, 15L)).headers().toArray()[0];
        assertEquals("hypha.offsets.1 0=15,3=7", written.key() + " " + new String(written.value(), UTF_8));
        var stored = new ConsumerRecord<>("markers", 0, 0, "lane".getBytes(UTF_8), "4".getBytes(UTF_8));
        assertEquals(new Marker.Content(4, Optional.empty()), marker.content(stored));
        stored.headers().add(written);
        assertEquals(new Marker.Content(4, Optional.of(Map.of(0, 15L, 3, 7L))), marker.content(stored));
    }

    @Test
    void textsAndBytesAreNotJson() throws IOException {
        var texts = PlainFormat.VALUES.reader(DataType.of(String.class), EventFormat.DEFAULT);
        byte[] written =
                PlainFormat.VALUES.writer(DataType.of(String.class), "").write("\"ü");
        assertEquals("22c3bc", HexFormat.of().formatHex(written));
        DataType<byte[]> raw = DataType.of(byte[].class);
        assertArrayEquals(
                written, PlainFormat.VALUES.reader(raw, EventFormat.DEFAULT).read(written));
        assertArrayEquals(written, PlainFormat.VALUES.writer(raw, "").write(written));
        assertEquals("\"ü", texts.read("\"ü".getBytes(UTF_8)));
        assertThrows(IllegalArgumentException.class, () -> texts.read(new byte[] {-1}));
    }

    @Test
    void keysAreWrittenAsKeyedByWritesThemAndReadBack() throws IOException {
        assertKey("00000000-0000-0001-0000-000000000002", UUID.class, new UUID(1, 2));
        assertKey("MONDAY", DayOfWeek.class, DayOfWeek.MONDAY);
        assertKey("1970-01-01T00:00:00Z", Instant.class, Instant.EPOCH);
        assertKey("-7", Long.class, -7L);
        assertKey("1.50", BigDecimal.class, new BigDecimal("1.50"));
        assertKey("{\"page\":\"/\",\"user\":1,\"at\":\"1970-01-01T00:00:00Z\"}", View.class, View.of("/", 1, 0));
    }

    private static <K> void assertKey(String text, Class<K> type, K key) throws IOException {
        byte[] written = PlainFormat.KEYS.writer(DataType.of(type), "").write(key);
        assertEquals(text, new String(written, UTF_8));
        assertEquals(
                key,
                PlainFormat.KEYS.reader(DataType.of(type), EventFormat.DEFAULT).read(written));
    }

    @Test
    void theBytesOfARegistryAreRecognizedWhereJsonIsExpected() {
        var views = PlainFormat.VALUES.reader(DataType.of(View.class), EventFormat.DEFAULT);
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> views.read(new byte[] {0, 0, 0, 0, 7, 2})),
                "need a value-format");
    }

    record Visit(Optional<String> user, int page) {}

    @Test
    void anEmptyFieldGivesNoKey() throws IOException {
        var encoder = RecordEncoder.of("t", DataType.of(Visit.class), Formats.PLAIN, Optional.of(new KeyField("user")));

        assertNull(encoder.encode(new Visit(Optional.empty(), 1)).key());
        assertEquals(
                "null",
                new String(encoder.encode(new Visit(Optional.of("null"), 1)).key(), UTF_8));
    }

    @Test
    void jsonIsReadBehindTheIdOfARegistryUnlessItCouldBeAvro() throws IOException {
        assertEquals(
                new Visit(Optional.empty(), 3),
                PlainFormat.VALUES
                        .reader(DataType.of(Visit.class), EventFormat.DEFAULT)
                        .read("\0\0\0\0\7{\"page\":3}".getBytes(UTF_8)));
        assertThrows(
                IllegalArgumentException.class,
                () -> PlainFormat.VALUES
                        .reader(DataType.of(Integer.class), EventFormat.DEFAULT)
                        .read(new byte[] {0, 0, 0, 0, 7, '2'}));
    }
}
