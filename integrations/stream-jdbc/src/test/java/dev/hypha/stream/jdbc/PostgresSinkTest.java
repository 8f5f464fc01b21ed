package dev.hypha.stream.jdbc;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.Count;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.TransactionalSinkContract;
import dev.hypha.stream.View;
import dev.hypha.stream.Window;
import dev.hypha.stream.spi.RefusedResultsException;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class PostgresSinkTest extends TransactionalSinkContract {
    private static final List<View> ONE = List.of(View.of("/", 1, 1));

    @BeforeEach
    void createTable() throws SQLException {
        ViewsTable.reset();
    }

    @Override
    protected PostgresSink<View> sink() {
        return into("views");
    }

    @Override
    protected List<View> visible() throws SQLException {
        return ViewsTable.views();
    }

    private static <T> PostgresSink<T> into(String table) {
        return PostgresSink.into(ViewsTable.database(), table);
    }

    private static <T> void write(PostgresSink<T> sink, DataType<T> type, List<T> results) throws Exception {
        sink.check(type);
        try (var lane =
                sink.openTransactions(new Sink.Context<>(UUID.randomUUID().toString(), type, Optional.empty()))) {
            lane.publish(1, results);
        }
    }

    private static void assertRefused(String expected, PostgresSink<View> sink) {
        assertHas(
                assertThrows(RefusedResultsException.class, () -> write(sink, DataType.of(View.class), ONE)), expected);
    }

    @Test
    void theRowsThatATableRefusesAreNamedAndNoneIsWritten() throws Exception {
        ViewsTable.sql("ALTER TABLE views ALTER page TYPE varchar(5), ADD UNIQUE (\"user\")");
        List<View> views = LongStream.range(0, 9000)
                .mapToObj(user -> View.of(user % 4000 == 1 ? "/too-long" : "/", user == 8999 ? 0 : user, 1))
                .toList();

        var reasons = assertThrows(RefusedResultsException.class, () -> write(sink(), DataType.of(View.class), views))
                .reasons();

        assertEquals(List.of(1L, 4001L, 8001L, 8999L), List.copyOf(reasons.keySet()));
        assertHas(reasons.get(4001L), "too long for type character varying(5) (SQLSTATE 22001); make the table fit");
        assertHas(reasons.get(8999L), "duplicate key");
        assertEquals(List.of(), visible());
    }

    private static void assertFatal(String expected, PostgresSink<View> sink) {
        assertHas(assertThrows(StreamException.class, () -> write(sink, DataType.of(View.class), ONE)), expected);
    }

    @Test
    void anUpsertKeepsTheLastCountOfEachWindow() throws Exception {
        ViewsTable.sql("CREATE TABLE counts (id serial, key text, window_start timestamp,"
                + " \"windowEnd\" timestamptz, count int, UNIQUE (key, window_start))");
        DataType<Count<String, Window>> type =
                DataType.of(Count.class, DataType.of(String.class), DataType.of(Window.class));
        PostgresSink<Count<String, Window>> sink = into("Counts");
        write(
                sink.upsertBy("key", "window.start"),
                type,
                LongStream.range(0, 10_000)
                        .mapToObj(count -> new Count<>("/", Window.of(count % 2 * 1000, 5000), count))
                        .toList());
        assertEquals(
                List.of("/ 1970-01-01 00:00:00 9998", "/ 1970-01-01 00:00:01 9999"),
                ViewsTable.sql("SELECT concat_ws(' ', key, window_start, count) FROM counts ORDER BY 1"));
    }

    record Mixed(
            BigDecimal price,
            double ratio,
            List<String> tags,
            Optional<Window> span,
            View nested,
            YearMonth month,
            Duration took,
            String note) {}

    @Test
    void valuesTakeTheTypesOfTheirColumns() throws Exception {
        ViewsTable.sql("CREATE TABLE mixed (price numeric, ratio float8, tags text[], span_start date, span_end date,"
                + " nested jsonb, month date, took interval, note text); CREATE TABLE raw (value bytea)");
        write(
                into("mixed"),
                DataType.of(Mixed.class),
                List.of(new Mixed(
                        new BigDecimal("12345678901234567890.10"),
                        Double.NaN,
                        List.of("a", "b,c"),
                        Optional.empty(),
                        ONE.getFirst(),
                        YearMonth.of(2026, 10),
                        Duration.ZERO,
                        "\\\0\\u0000")));
        assertEquals(
                List.of("12345678901234567890.10 NaN b,c t / 2026-10-01 00:00:00 \\\ufffd\\u0000"),
                ViewsTable.sql("SELECT concat_ws(' ', price, ratio, tags[2], span_end IS NULL,"
                        + " nested->>'page', month, took, note) FROM mixed"));
        write(into("raw"), DataType.of(byte[].class), List.of(new byte[] {0, -1}));
        assertEquals(List.of("\\x00ff"), ViewsTable.sql("SELECT value::text FROM raw"));
    }

    record Timed(Duration took, Duration whole, ZonedDateTime at, List<byte[]> parts, List<YearMonth> months) {}

    @Test
    void valuesWhoseJsonTheServerCannotReadAreConverted() throws Exception {
        ViewsTable.sql(
                "CREATE TABLE timed (took numeric(9, 2), whole bigint, at timestamptz, parts bytea[], months date[])");
        write(
                into("timed"),
                DataType.of(Timed.class),
                List.of(new Timed(
                        Duration.ofMillis(-1500),
                        Duration.ofMinutes(10),
                        ZonedDateTime.parse("2026-03-01T13:00+01:00[Europe/Berlin]"),
                        List.of(new byte[] {0, -1}),
                        List.of(YearMonth.of(2026, 3)))));
        assertEquals(
                List.of("-1.50 600 2026-03-01 12:00:00 \\x00ff 2026-03-01"),
                ViewsTable.sql(
                        "SELECT concat_ws(' ', took, whole, at AT TIME ZONE 'UTC', parts[1], months[1]) FROM timed"));
    }

    @Test
    void namesAreNeverSql() throws Exception {
        String table = "\"My Schema\".\"a\"\"; --\"";
        ViewsTable.sql("CREATE SCHEMA \"My Schema\"; CREATE TABLE " + table + " (\"?'%s\"\" {b}\" text UNIQUE)");
        PostgresSink<View> sink = into(table);
        write(sink.column("?'%s\" {b}", "page").upsertBy("?'%s\" {b}"), DataType.of(View.class), ONE);
        assertEquals(List.of("/"), ViewsTable.sql("TABLE " + table));
        assertFatal("does not exist", into("views; DROP TABLE views"));
        assertEquals(List.of(), visible());
    }

    @Test
    void aTableThatDoesNotFitEndsTheJob() throws Exception {
        assertFatal("'veiws' of jdbc:postgresql://127.0.0.1", into("veiws"));
        assertFatal("no column 'site', only [page, user, at]", sink().column("site", "page"));
        assertFatal("create a unique index", sink().upsertBy("page"));
        assertFatal("no field fills", sink().column("page", "page").upsertBy("at"));
        assertFatal("both go to", sink().column("page", "page").column("Page", "user"));
        assertRefused("type bigint", sink().column("user", "page"));
        ViewsTable.sql("ALTER TABLE views ALTER page TYPE varchar(3), DROP at");
        assertRefused("too long", sink().column("page", "at"));
        assertFatal("no column 'at'", sink());
    }

    @Test
    void aUserNeedsThePasswordButNoRightToCreateTables(@TempDir Path folder) throws Exception {
        sink().openTransactions(context(0)).close();
        ViewsTable.sql("CREATE USER ali PASSWORD 'open sesame'; GRANT USAGE ON SCHEMA public TO ali");
        PostgresDatabase ali = ViewsTable.database().username("ali");
        Path file = folder.resolve("password");
        PostgresSink<View> sink = PostgresSink.into(ali.passwordFile(file), "views");
        assertFatal("or the password", PostgresSink.into(ali, "views"));
        assertFatal("006 the option password-file of the sink", sink);
        Files.writeString(file, "open barley");
        assertFatal("or the password", sink);
        Files.writeString(file, "open sesame\r\n", UTF_16);
        assertFatal("grant the right", sink);
        ViewsTable.sql("GRANT INSERT ON views TO ali; GRANT SELECT, INSERT, UPDATE ON hypha_stream_markers TO ali");
        write(sink, DataType.of(View.class), ONE);
        write(PostgresSink.into(ali.passwordVariable("HYPHA_TEST_PASSWORD"), "views"), DataType.of(View.class), ONE);
        assertEquals(2, visible().size());
    }

    @Test
    void anOutageIsAnIoException() throws Exception {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            PostgresSink<View> away = PostgresSink.into(ViewsTable.at(closed.getLocalPort()), "views");
            assertThrows(IOException.class, () -> away.open(context(0)));
        }
        try (var lane = sink().openTransactions(context(0))) {
            ViewsTable.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
                    + " WHERE application_name = 'hypha-stream'");
            assertThrows(IOException.class, () -> lane.publish(1, ONE));
        }
    }

    @Test
    void aFrozenWorkerLosesItsLock() throws Exception {
        PostgresSink<View> impatient = PostgresSink.into(ViewsTable.database().timeout(Duration.ofSeconds(2)), "views");
        try (var frozen = impatient.openTransactions(context(0));
                var successor = sink().openTransactions(context(0))) {
            assertThrows(
                    IOException.class,
                    () -> frozen.publish(1, () -> {
                        assertDoesNotThrow(() -> successor.publish(1, ONE));
                        return ONE.iterator();
                    }));
        }
        assertEquals(ONE, visible());
    }
}
