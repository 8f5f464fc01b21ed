package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.values.JsonEvents;
import dev.hypha.text.TextFormat;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads input with and without the quick way for usual forms, and requires the same event or the same error. The
/// property tests and the fuzzer use it.
public final class BothWays {
    /// Has a field of each kind that the quick ways read.
    public record Row(
            String page,
            long user,
            Instant at,
            int millis,
            double rate,
            Optional<Boolean> paid,
            Optional<DayOfWeek> day,
            Optional<BigDecimal> sum,
            Optional<String> shopName) {
        public Row {
            if (user == 13) {
                throw new IllegalArgumentException("unlucky");
            }
        }
    }

    /// Adds what only JSON has.
    public record Tree<V>(Row row, List<V> marks, Optional<List<Optional<String>>> tags) {}

    /// How often the quick way gave the event.
    public int usual;

    /// Compares a line of JSON.
    public <T> void json(JsonEvents<T> json, byte[] line) {
        T alone = json.readUsual(padded(line, ""), 1, 1 + line.length);
        if (alone != null) {
            assertEquals(Optional.of(alone), general(json, line), () -> new String(line, UTF_8));
        }
        byte[] bytes = padded(line, "\n");
        List<T> events = new ArrayList<>();
        int next = json.readUsualLines(bytes, 1, 2, events);
        if (!events.isEmpty()) {
            usual++;
            int end = Lines.PLAIN.end(bytes, 1, bytes.length);
            assertEquals(Lines.PLAIN.after(bytes, end, bytes.length), next);
            assertEquals(
                    Optional.of(events.getFirst()),
                    general(json, Arrays.copyOfRange(bytes, 1, end)),
                    () -> new String(line, UTF_8));
        }
    }

    private static <T> Object general(JsonEvents<T> json, byte[] line) {
        return outcome(() -> Lines.PLAIN.decode(
                line, 0, line.length, (valid, from, length) -> Optional.of(json.readAny(valid, from, length))));
    }

    /// Compares the rows of a CSV file, each of which may change how the next ones are read.
    public void csv(TextFormat text, String header, List<byte[]> rows) {
        LineDecoder<Row> both = decoder(text, header);
        LineDecoder<Row> general = decoder(text, header);
        List<byte[]> usualRows = new ArrayList<>();
        for (byte[] row : rows) {
            byte[] bytes = padded(row, row.length % 2 == 0 ? "\n" : "\r\n");
            int end = Lines.PLAIN.rowEnd(
                    bytes, 1, bytes.length, both.separator().orElseThrow().sign(), true);
            List<Row> events = new ArrayList<>();
            int next = both.decodeUsual(bytes, 1, 2, events);
            usual += events.size();
            for (byte[] above : usualRows.subList(Math.max(0, usualRows.size() - 4), usualRows.size())) {
                assertSameBelow(above, bytes, both, events);
            }
            if (!events.isEmpty()) {
                usualRows.add(Arrays.copyOfRange(bytes, 1, end));
            }
            assertEquals(events.isEmpty() ? 1 : Lines.PLAIN.after(bytes, end, bytes.length), next);
            assertEquals(
                    outcome(() -> Lines.PLAIN.decode(bytes, 1, end, general)),
                    events.isEmpty()
                            ? outcome(() -> Lines.PLAIN.decode(bytes, 1, end, both))
                            : Optional.of(events.getFirst()),
                    () -> header + "\n" + new String(row, UTF_8));
        }
    }

    /// The quick way guesses from the row above where cells end.
    private static void assertSameBelow(byte[] above, byte[] padded, LineDecoder<Row> decoder, List<Row> alone) {
        byte[] bytes = ByteBuffer.allocate(above.length + padded.length)
                .put(above)
                .put((byte) '\n')
                .put(padded, 1, padded.length - 1)
                .array();
        List<Row> events = new ArrayList<>();
        if (decoder.decodeUsual(bytes, 0, above.length + 2, events) > 0) {
            assertEquals(alone, events.subList(1, events.size()), () -> new String(bytes, UTF_8));
        }
    }

    private static LineDecoder<Row> decoder(TextFormat text, String header) {
        return new CsvFormat<>(
                        DataType.of(Row.class), FileSettings.of(Path.of("rows")).with(text))
                .body(List.of(header.getBytes(UTF_8)).iterator(), true)
                .orElseThrow()
                .decoder();
    }

    /// The bytes around the line would complete many a cut one.
    private static byte[] padded(byte[] line, String end) {
        byte[] rest = (end + "1\"" + "}".repeat(30)).getBytes(UTF_8);
        return ByteBuffer.allocate(1 + line.length + rest.length)
                .put((byte) '"')
                .put(line)
                .put(rest)
                .array();
    }

    private static Object outcome(Supplier<Object> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException | LineDecoder.RestUnreadable e) {
            return e.toString();
        }
    }
}
