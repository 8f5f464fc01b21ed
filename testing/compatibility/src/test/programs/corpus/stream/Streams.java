package corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.compatibility.CorpusRunner;
import dev.hypha.stream.Days;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.StreamSimulation;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import dev.hypha.stream.connect.TextLines;
import dev.hypha.testkit.internal.Await;
import dev.hypha.text.RowFields;
import dev.hypha.text.Separator;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Readers, windows and writers of streams.
public final class Streams {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    record Row(long source, long target, BigDecimal value, Instant time, Optional<String> note) {}

    record Sale(long cents, String note) {
        public double getEuros() {
            return cents / 100.0;
        }
    }

    record Basket(List<Sale> sales) {}

    public static Object tables(Path folder, Path file) throws IOException, InterruptedException {
        return read(folder, Csv.in(file));
    }

    public static Object folders(Path folder, Path files) throws IOException, InterruptedException {
        return read(folder, Csv.in(files));
    }

    public static Object logs(Path folder, Path file) throws IOException, InterruptedException {
        return read(folder, JsonLines.in(file));
    }

    private static Object read(Path folder, FileSource<Row> source) throws IOException, InterruptedException {
        return run(
                folder,
                FileSink::asText,
                (in, out) -> in.events("in", Row.class, source.once())
                        .timedBy(Row::time, Duration.ZERO)
                        .map(
                                String.class,
                                row -> List.of(row.source, row.target, row.value, row.time, row.note.orElse("-")) + "")
                        .to(out.sink("out")));
    }

    public static Object getterInJson(Path folder) throws IOException, InterruptedException {
        return write(folder, sink -> sink, Sale.class, new Sale(250, "a"));
    }

    public static Object getterInCsvCell(Path folder) throws IOException, InterruptedException {
        return write(folder, FileSink::asCsv, Basket.class, new Basket(List.of(new Sale(250, "a"))));
    }

    public static Object csvResult(Path folder) throws IOException, InterruptedException {
        return write(folder, FileSink::asCsv, Sale.class, new Sale(-250, "=1,\"a\""));
    }

    public static Object jsonResult(Path folder) throws IOException, InterruptedException {
        Row row = new Row(Long.MAX_VALUE, -1, new BigDecimal("1.50"), NOON.plusNanos(1000), Optional.of("ü\n"));
        return write(folder, sink -> sink, Row.class, row);
    }

    private static <T> Object write(Path folder, UnaryOperator<FileSink<Object>> format, Class<T> type, T result)
            throws IOException, InterruptedException {
        Path line = Files.writeString(folder.resolve("line"), "line\n");
        return run(
                folder,
                format,
                (in, out) -> in.events("in", String.class, TextLines.in(line).once())
                        .map(type, _ -> result)
                        .to(out.sink("out")));
    }

    public static Object computedTimeOf1970(Path folder) throws IOException, InterruptedException {
        Path days = Files.writeString(folder.resolve("days"), "14\n");
        return run(
                folder,
                FileSink::asText,
                (in, out) -> in.events("in", String.class, TextLines.in(days).once())
                        .timedBy(day -> Instant.EPOCH.plus(Duration.ofDays(Long.parseLong(day))), Duration.ZERO)
                        .to(out.sink("out")));
    }

    private static Object run(Path folder, UnaryOperator<FileSink<Object>> format, StreamProgram program)
            throws IOException, InterruptedException {
        FileSink<Object> sink = format.apply(FileSink.into(folder.resolve("out")));
        try (RunningStream job =
                StreamJob.of(program).workers(1).sink("out", sink).start()) {
            job.join();
        }
        return CorpusRunner.linesIn(folder.resolve("out"));
    }

    public static Object clockAfterOldEvents(Path folder) throws IOException, InterruptedException {
        Path line = Files.writeString(folder.resolve("line"), "line\n");
        StreamProgram program = (in, out) -> in.events("in", String.class, TextLines.in(line))
                .leftOutAfter(Duration.ZERO)
                .timedBy(_ -> Instant.parse("2020-01-01T00:00:00Z"), Duration.ZERO)
                .keyBy(String.class, each -> each)
                .window(Windows.tumbling(Duration.ofMillis(1)))
                .count("count")
                .to(out.sink("out", FileSink.into(folder.resolve("out"))));
        try (RunningStream job = StreamJob.of(program).workers(1).start()) {
            Await.until(() -> job.progress().events() > 0);
            long read = job.progress().rounds();
            Await.until(() -> job.progress().rounds() > read + 10);
        }
        return CorpusRunner.linesIn(folder.resolve("out")).lines().count() + " results";
    }

    public static Object tumblingWindows() {
        return count(Windows.tumbling(MINUTE), 0, 59, 60, 130, 30);
    }

    public static Object slidingWindows() {
        return count(Windows.sliding(MINUTE.multipliedBy(2), MINUTE), 0, 59, 60, 130);
    }

    public static Object lateInSlidingWindows() {
        return count(Windows.sliding(MINUTE.multipliedBy(2), MINUTE), 0, 70, 30);
    }

    public static Object sessions() {
        return count(Windows.sessions(MINUTE), 0, 59, 119, 300, 290);
    }

    public static Object days() {
        return count(Days.in(ZoneId.of("Europe/Berlin")), 0, 39_599, 39_600);
    }

    private static Object count(Windows<?> windows, int... seconds) {
        StreamProgram program = (in, out) -> in.events("in", Instant.class)
                .neverLeftOut()
                .timedBy(time -> time, Duration.ZERO)
                .keyBy(String.class, _ -> "all")
                .window(windows)
                .lateTo(out.sink("late"))
                .count("count")
                .map(String.class, count -> count.window() + "=" + count.count())
                .to(out.sink("out"));
        try (StreamSimulation job = StreamSimulation.of(program, 1)) {
            for (int second : seconds) {
                job.send("in", NOON.plusSeconds(second));
                job.advance(Duration.ofSeconds(10));
            }
            job.finish();
            return job.received("out").stream().sorted().toList() + ", late: "
                    + job.received("late").size();
        }
    }

    public static Object changedFields() {
        byte[] row = "a,b".getBytes(UTF_8);
        List<String> fields = new RowFields(Separator.COMMA, Optional.empty()).split(row, 0, row.length);
        fields.add("c");
        return fields;
    }
}
