package dev.hypha.cli;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.alerts.replay.ReadOptions;
import dev.hypha.alerts.replay.SeriesFile;
import dev.hypha.graph.EdgeFormat;
import dev.hypha.graph.TextEdges;
import dev.hypha.graph.internal.edges.SourceWarnings;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlResult;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.text.TextFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One table in many spellings, as graphs, streams, SQL and the replay of alerts read it.
@Tag("process")
class OneTableTest {
    private static Sql.Engine engine;

    @TempDir
    Path folder;

    record Edge(double weight) {}

    @BeforeAll
    static void start() {
        engine = Sql.startEngine();
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    /// Each reader gives the sum of the weights, with `?` if it names a doubt; or `-` if it has no numbers. A
    /// single result is that of all four. The last column is what the third release gave.
    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
  HEAD↵ROW950↵ROW1200.5 § , § § 2150.5 § the same
  HEAD↵ROW950↵ROW1200,5 § ; § § 2150.5 § the same
  HEAD↵ROW950↵ROW"1,200.5" § , § § 2150.5 § - - 2150.5 2150.5
  HEAD↵ROW950↵ROW1.200,5 § ; § § 2150.5 § - - 2150.5 2150.5
  HEAD↵ROW950↵ROW1.2005e3 § | § § 2150.5 § the same
  HEAD↵ROW950↵ROW1.200 § , § § 951.2 § the same
  HEAD↵ROW950↵ROW1.200 § ; § § 951.2? - 951.2? 951.2? § 951.2 - 951.2 951.2
  HEAD↵ROW950↵ROW1.200 § ; § comma § 2150.0 § - - 2150.0 2150.0
  HEAD↵ROW950↵ROW1,200 § ; § § 951.2? 951.2 951.2? 951.2? § 951.2 951.2 951.2 -
  HEAD↵ROW950↵ROW"1,200" § , § § - § the same
  HEAD↵ROW950↵ROW"1,200" § , § point § 2150.0 § - - 2150.0 2150.0
  HEAD↵ROW0.5↵ROW1.125 § ; § § 1.625 § refused by streams
  HEAD↵ROW950↵ROW+100 § , § § 1050.0 1050.0 - 1050.0 § the same
  HEAD↵ROW950↵HEAD↵ROW100 § , § § 1050.0 § - 1050.0 - 1050.0
  Calls↵↵HEAD↵ROW 950 ↵ROW"100" § ; § § 1050.0 § the same
  `# exported today, by a script↵HEAD↵ROW950↵ROW100` § , § § 1050.0 § 1050.0 1050.0 - 1050.0
  HEAD,note↵ROW950,"a\tb"↵ROW100,c § , § § 1050.0 § - 1050.0 - -
  HEAD,note↵ROW950↵ROW100,c § , § § 1050.0 1050.0 - 1050.0 § the same
  """)
    void allReadersAgreeOrSayWhyNot(String text, char separator, String decimal, String expected, String released)
            throws Exception {
        Path file = Files.writeString(
                folder.resolve("calls.csv"),
                (text + "↵")
                        .replace("HEAD", "time,source,target,weight".replace(',', separator))
                        .replace("ROW", "2026-03-14T10:00:00Z,1,2,".replace(',', separator))
                        .replace('↵', '\n'));
        UnaryOperator<TextFormat> options = format -> decimal == null ? format : format.with("decimal", decimal);
        List<String> results = new ArrayList<>();
        for (Callable<String> reader : List.<Callable<String>>of(
                () -> graph(file, options.apply(TextFormat.NUMBERS)),
                () -> stream(file, options.apply(TextFormat.OPEN)),
                () -> sql(file, decimal == null ? "" : "decimal=" + decimal),
                () -> replay(file, options.apply(TextFormat.OPEN)))) {
            try {
                results.add(reader.call());
            } catch (RuntimeException e) {
                assertHas(e.getMessage(), "HYP-");
                results.add("-");
            }
        }
        assertEquals(
                expected,
                Set.copyOf(results).size() == 1 ? results.getFirst() : String.join(" ", results),
                "it was " + released);
    }

    private static String result(Object sum, List<String> notes) {
        return sum + (notes.toString().contains("decimal") ? "?" : "");
    }

    private static String graph(Path file, TextFormat format) throws IOException {
        TextEdges edges = new TextEdges(
                Optional.empty(), file, true, true, new EdgeFormat(format, List.of(), Optional.empty(), false));
        DoubleAdder sum = new DoubleAdder();
        edges.scanEdges((_, _, weight) -> sum.add(weight));
        return result(sum, SourceWarnings.of(edges));
    }

    private String stream(Path file, TextFormat format) throws InterruptedException {
        DoubleAdder sum = new DoubleAdder();
        try (RunningStream job = StreamJob.of((in, out) -> in.events(
                                "calls",
                                Edge.class,
                                Csv.<Edge>in(file).format(format).once())
                        .filter(edge -> {
                            sum.add(edge.weight());
                            return false;
                        })
                        .to(out.sink("none", FileSink.into(folder.resolve("out")))))
                .start()) {
            var _ = job.join();
        }
        return sum.toString();
    }

    private static String sql(Path file, String options) throws InterruptedException {
        SqlResult sum = engine.local()
                .with(FileTable.of("t", file).withOptions(options))
                .query("select sum(weight)::double from t");
        return result(sum.rows().getFirst().getFirst(), sum.report().notes());
    }

    private static String replay(Path file, TextFormat format) {
        SeriesFile read = SeriesFile.read(
                file,
                new ReadOptions(format, ZoneOffset.UTC, Optional.empty(), Optional.empty(), Optional.of("weight")));
        return result(
                read.series().stream()
                        .flatMap(each -> each.samples().stream())
                        .mapToDouble(each -> each.value())
                        .sum(),
                read.notes());
    }
}
