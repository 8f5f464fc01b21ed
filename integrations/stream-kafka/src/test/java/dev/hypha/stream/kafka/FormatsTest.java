package dev.hypha.stream.kafka;

import static dev.hypha.stream.Bags.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Source;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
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
                assertContains("unknown format", e);
            }
        }
    }

    @Test
    void textsAndBytesAreNotJson() {
        RecordValues<String> texts = new RecordValues<>(DataType.of(String.class));
        RecordValues<byte[]> bytes = new RecordValues<>(DataType.of(byte[].class));
        assertEquals("22c3bc", HexFormat.of().formatHex(bytes.write(bytes.read(texts.write("\"ü")))));
        assertEquals("\"ü", texts.read("\"ü".getBytes(UTF_8)));
        assertThrows(IllegalArgumentException.class, () -> texts.read(new byte[] {-1}));
    }
}
