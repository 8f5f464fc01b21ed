package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.duckdb.internal.files.ReadPath;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Queries over files of this machine, without a cluster. Those of text files run on [EachPath].
@Tag("process")
class LocalFilesTest {
    private static final String SALES =
            "Name,Zip,Amount,Day\nMüller,0870,1.5,2026-01-02\n\"Li, \"\"Jo\"\"\",1234,1000.25,2026-01-03\n";
    private static final String READ = "Müller 0870 1.5 2026-01-02; Li, \"Jo\" 1234 1000.25 2026-01-03";

    private static Sql.Engine engine;

    @TempDir
    Path folder;

    private int files;

    @BeforeAll
    static void start() {
        engine = Sql.startEngine(500_000_000);
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private FileTable table(String name, byte[] content) throws IOException {
        return FileTable.of("t", Files.write(folder.resolve(files++ + name), content));
    }

    private FileTable csv(String content) throws IOException {
        return table(".csv", content.getBytes(UTF_8));
    }

    private static Sql on(FileTable table) {
        return EachPath.of(engine.local().with(table));
    }

    @Test
    void csvAsPeopleSaveItGivesTheSameRows() throws IOException, InterruptedException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(SALES.getBytes(UTF_8));
        }
        String german =
                "Umsatz 2026;;;\r\n;;;\r\nNAME;ZIP;AMOUNT;DAY;;\r\nMüller;0870;1,5;2026-01-02;;\r\n\"Li, \"\"Jo\"\"\";1234;1.000,25;2026-01-03;;\r\n;;;\r\n";
        for (FileTable each : List.of(
                csv(SALES),
                csv("\uFEFF" + SALES.replace("\n", "\r\n")),
                csv(SALES.replace("\n", "\r").strip()),
                csv("Sales\n\n" + SALES.replace(",0", " , 0").replace("1000.25", "\"1,000.25\"") + "\n\n"),
                csv(german),
                table(".txt", SALES.replaceAll(",(?! )", "\t").getBytes(StandardCharsets.UTF_16)),
                table(" it's [1]*.gz", packed.toByteArray()),
                table(".csv", SALES.getBytes(ISO_8859_1)).withOptions("encoding=windows-1252"))) {
            assertEquals(READ, rows(on(each), "from t"), each.path());
        }
        assertFails(Kind.FILE, on(table(".csv", SALES.getBytes(ISO_8859_1))), "from t", "line 2 of", "'encoding'");
    }

    @Test
    void jsonMayBeInJavasModifiedUtf8() throws IOException, InterruptedException {
        String zero = "\u00C0\u0080";
        String emoji = "\u00ED\u00A0\u00BD\u00ED\u00B8\u0080";
        byte[] lines = ("{\"s\":\"a" + zero + "b\"}\n{\"s\":\"" + emoji + "\"}\n").getBytes(ISO_8859_1);

        assertEquals("a\0b; 😀", rows(on(table(".jsonl", lines)), "select s from t"));
    }

    @Test
    void nullAnEmptyTextAndCodesStayWhatTheyAre() throws IOException, InterruptedException {
        SqlResult result = on(csv("a,b,c,d\n,\"\",0870,+49\nNULL,x,12,7\n")).query("from t");
        assertEquals(List.of(Arrays.asList(null, "", "0870", "+49"), List.of("NULL", "x", "12", "7")), result.rows());

        assertEquals("New York; Rome", rows(on(csv("city name\nNew York\nRome\n")), "select \"city name\" from t"));
    }

    @Test
    void typesAreGuessedFromAllRows() throws IOException, InterruptedException {
        Sql sql = on(csv("n,big,at,day,flag,late\n"
                + "1,9223372036854775807,2026-03-01T10:00:00+01:00,2026-02-28,TRUE,1\n".repeat(30_000)
                + "\"\",9223372036854775808,2026-03-01 10:00,2026-02-30,false,n/a\n"));
        assertEquals(
                "BIGINT; HUGEINT; TIMESTAMP WITH TIME ZONE; VARCHAR; BOOLEAN; VARCHAR",
                rows(sql, "select type from columns where table_name = 't'"));
        assertEquals(
                "30000 2026-03-01T09:00:00Z 2026-03-01T10:00:00Z",
                rows(sql, "select sum(n), min(\"at\"), max(\"at\") from t"));
        assertEquals("VARCHAR", rows(on(csv("a,b\n\"1,234\",1\n")), "select typeof(a) from t"));
    }

    @Test
    void whatOnlyLooksLikeNumbersOrDataIsPointedOut() throws IOException, InterruptedException {
        List<String> notes = on(csv(
                        "name,zip,amount,day\nAda,0870,12,31.01.2026\nBo,1200,(3.25),01.02.2026\nTotal,,8.75,\n"))
                .query("from t")
                .report()
                .notes();
        assertHas(
                notes,
                "line 4 of",
                "row of totals",
                "column amount compares as text",
                "line 3 has '(3.25)'",
                "line 2 has '31.01.2026'");
        assertEquals(3, notes.size(), notes::toString);
    }

    @Test
    void aBadLineIsNamedWithItsFile() throws IOException {
        assertFails(Kind.FILE, on(csv("a,b\n1,2\n3\n4,5\n")), "from t", "line 3 of " + folder.toRealPath(), "1 field");
        assertFails(Kind.FILE, on(csv("a,b\n1,2\n3,\"4\n")), "from t", "line 3 of", "quote");
        FileTable prices = csv("a;b\n1;2\n1.5;x\n");
        assertFails(
                Kind.FILE,
                on(prices.withColumns("a bigint")),
                "select sum(a) from t",
                "line 3 of",
                "'1.5', which is no BIGINT");
        assertFails(Kind.FILE, on(prices.withColumns("b decimal(5,2)")), "select b from t", "line 3 of", "'x'");
        assertFails(
                Kind.FILE,
                on(table(".jsonl", "{\"a\":1}\n{\"a\":\n{\"a\":3}\n".getBytes(UTF_8))),
                "from t",
                "line 2 of");
        assertFails(Kind.FILE, on(table(".xlsx", "PK\3\4 and so on".getBytes(UTF_8))), "from t", "Excel");
        assertFails(Kind.FILE, on(table(".parquet", "PAR1 and no more".getBytes(UTF_8))), "from t", ".parquet");
        assertFails(Kind.FILE, on(FileTable.of("t", folder.resolve("none"))), "from t", "none does not exist");
    }

    @Test
    void declaredColumnsNameThoseOfAGraphJobsResult() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("part-00000"), "1 0.5\n2 Infinity\n");
        Files.writeString(folder.resolve("part-00001"), "007 1.0E-3\n");
        Files.writeString(folder.resolve("_SUCCESS"), "done");
        Files.writeString(Files.createDirectory(folder.resolve(".hypha")).resolve("marker"), "x");
        FileTable ranks = FileTable.of("t", folder);
        SqlResult declared = on(ranks.withColumns("id bigint, rank double")).query("select id, rank from t");
        assertEquals("1 0.5; 2 Infinity; 7 0.001", rows(declared));
        assertEquals(List.of(), declared.report().notes());
        assertHas(on(ranks).query("select column2 from t").report().notes(), "no header");
    }

    @Test
    void jsonAsPeopleSaveItGivesTheSameRows() throws IOException, InterruptedException {
        String lines =
                "{\"id\":9007199254740993,\"zip\":\"0870\",\"user\":{\"name\":\"Jö\"}}\n{\"ID\":2,\"zip\":\"\",\"user\":null}\n";
        for (FileTable each : List.of(
                table(".jsonl", lines.getBytes(UTF_8)),
                table(".log", ("\uFEFF" + lines.replace("\n", "\r\n\r\n")).getBytes(StandardCharsets.UTF_16LE)),
                table(".json", ("[\n" + lines.replaceFirst("\n", ",\n") + "]").getBytes(UTF_8)))) {
            assertEquals(
                    "9007199254740993 0870 Jö; 2  NULL", rows(on(each), "select id, zip, \"user\"->>'name' from t"));
        }
    }

    @Test
    void changedAndNewFilesAreSeen() throws IOException, InterruptedException {
        Sql sql = on(FileTable.of("t", folder.resolve("*.csv")));
        Path first = Files.writeString(folder.resolve("1.csv"), "n\n1\n");
        Files.writeString(folder.resolve("other.txt"), "n\n100\n");
        assertEquals("1", rows(sql, "select sum(n) from t"));
        Files.writeString(first, "2\n", StandardOpenOption.APPEND);
        Files.writeString(folder.resolve("2.csv"), "n;m\n0,5;x\n");
        assertEquals("3.5", rows(sql, "select sum(n) from t"));
        Files.delete(first);
        assertEquals("0.5", rows(sql, "select sum(n) from t"));
    }

    @Test
    void onlyOneSelectOverTablesIsAllowed() throws IOException, SQLException, InterruptedException {
        Path data = Queries.parquet(folder.resolve("data/it[1].parquet"), "select 1 as n");
        Path secret = Files.writeString(folder.resolve("secret.csv"), "a\n1\n");
        Sql sql = engine.local().with(FileTable.of("t", data.getParent()));
        for (String each : List.of(
                "copy t to '" + data + "'",
                "attach '" + data + ".db'",
                "create table u as from t",
                "set memory_limit = '9GB'",
                "install httpfs",
                "select 1; select 2",
                "",
                "with x as (insert into t values (2) returning *) from x",
                "from '" + secret + "'",
                "from read_csv('" + secret + "')",
                "from query('select 1')",
                "from glob('/*')",
                "from duckdb_settings()",
                "from information_schema.tables",
                "select (select content from read_text('" + secret + "'))",
                "show databases",
                "from range((select 1 from query_table('t')))")) {
            assertFails(Kind.REFUSED, sql, each);
        }
        assertFails(Kind.WRONG, sql, "from duckdb_views", "there is no table");
        assertEquals("1", rows(sql, "with t as (select n from t) select * from t; -- the end"));
        Files.createSymbolicLink(data.resolveSibling("link.csv"), secret);
        assertFails(Kind.FILE, sql, "from t", "leads out");
    }

    @Test
    void aWrongQueryShowsWhereItIsWrong() {
        assertFails(Kind.WRONG, engine.local(), "select 'ä',\n  'öö' a b", "line 2:   'öö' a b\n                 ^");
        assertFails(Kind.WRONG, engine.local(), "select lenght('a')", "Did you mean", "line 1: select lenght");
        assertFails(Kind.WRONG, engine.local(), "select ?", "got 0 values");
        assertFails(
                Kind.WRONG,
                engine.local(),
                "select " + "abs(".repeat(400) + "1" + ")".repeat(400),
                "nested too deeply");
    }

    @Test
    void valuesComeBackAsTheyWentIn() throws InterruptedException {
        List<Object> values = List.of(
                "ä\0'",
                Long.MIN_VALUE,
                0.1,
                true,
                new BigDecimal("12345678901234567890.12"),
                BigInteger.TWO.pow(100),
                Instant.parse("2026-03-29T01:30:00.123456Z"),
                LocalDate.of(1500, 1, 2),
                LocalDateTime.of(1500, 3, 29, 2, 30),
                UUID.randomUUID(),
                List.of(1L, 2L),
                List.of("a"));
        assertEquals(
                values,
                engine.local()
                        .query("select " + "?, ".repeat(values.size()), values.toArray())
                        .rows()
                        .getFirst());
        assertEquals(
                "{\"a\":[0.1,null]} 10:00:00 3 days AQI= {\"1\":\"x\"} 18446744073709551615",
                rows(
                        engine.local(),
                        "select {a: [0.1::float, null]}, ?::time, interval 3 day, ?, map {1: 'x'}, 18446744073709551615::ubigint",
                        LocalTime.of(10, 0),
                        new byte[] {1, 2}));
    }

    @Test
    void rowsBecomeRecordsWithoutLoss() throws InterruptedException {
        record Row(int taskCount, Optional<String> name, Duration took, Thread.State state, List<Long> ids) {}
        String query = "select sum(%s) as task_count, null as name, 1.5 as took, 'NEW' as state, [1] as ids";
        assertEquals(
                List.of(new Row(3, Optional.empty(), Duration.ofMillis(1_500), Thread.State.NEW, List.of(1L))),
                engine.local().query(query.formatted(3)).as(Row.class));
        for (String each : List.of(
                query.formatted("3000000000"), query.formatted("0.5"), query.formatted("null"), "select 1 as other")) {
            SqlResult result = engine.local().query(each);
            assertHas(
                    assertThrows(SqlException.class, () -> result.as(Row.class)).getMessage(),
                    "HYP-SQL-009 Row.taskCount");
        }
    }

    @Test
    void aLimitedResultSaysThatItIsCut() throws InterruptedException {
        assertTrue(engine.local()
                .limitedTo(2)
                .query("from range(1000000000000)")
                .report()
                .truncated());
        assertFalse(engine.local().limitedTo(2).query("from range(2)").report().truncated());
    }

    @Test
    void anErrorAfterTheFirstRowsIsNotTakenForTheirEnd() {
        assertFails(
                Kind.WRONG,
                engine.local(),
                "select case when i < 1500000 then 1 else error('late') end from range(2000000) t(i) where i % 2 = 0",
                "late");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSelectiveFilterReadsLittleOfSortedParquet() throws IOException, SQLException, InterruptedException {
        Path file = Queries.parquet(
                folder.resolve("sorted.parquet"), "select i as id, hash(i) as h from range(4000000) t(i)");
        Sql sql = engine.local().with(FileTable.of("t", file));
        assertEquals("1", rows(sql, "select count(h) from t where id = 7"));
        long before = bytesRead();
        assertEquals(
                "100", rows(sql, "select count(distinct h) from t where id between ? and ?", 2_000_000, 2_000_099));
        long read = bytesRead() - before;
        assertTrue(read > 0 && read < Files.size(file) / 20, read + " of " + Files.size(file));
    }

    private static long bytesRead() throws IOException {
        long bytes = 0;
        for (ProcessHandle each : Queries.engines(ProcessHandle.current())) {
            bytes += Long.parseLong(Files.readAllLines(Path.of("/proc/" + each.pid() + "/io"))
                    .getFirst()
                    .replaceAll("\\D", ""));
        }
        return bytes;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
 a,b↵NA,1↵2.5,\\N↵ § § null=NA|\\N § sum(a + 1), sum(b) § 3.5 1 §
 a,b↵+1000,1↵-1000,2↵ § § § first(a) § 1000 § '+1000' in line 2, which is read as a number; the option plus=text
 a,b↵+1000,1↵-1000,2↵ § § plus=text § first(a) § +1000 §
 a,b↵+1,1↵+2,2↵ § § plus=number § sum(a) § 3 §
 a,b↵+1,1↵-2,2↵ § a integer § plus=text § sum(a) § -1 §
 a,b↵x,y↵a,b↵a,b↵ § § § count(a) § 1 § equals the header, and is left out, like 1 more
 a,b↵a,b↵x,y↵a,b↵ § § repeated-header=read § count(a) § 3 §
 a,b↵x,y↵a,b↵ § § repeated-header=skip § count(a) § 1 §
 a,b↵1.50,1↵NaN,2↵ § a decimal(12,2) § § sum(a) § 1.50 §
 a,b↵"x",1↵"Total",1↵ § § § sum(b) § 2 § row of totals
 a,b,c↵1,x,1↵,Total,1↵↵ § § § sum(c) § 2 § row of totals
 {"a":[19.90,1.123456789012345678]}↵ § § § * § [19.90,1.123456789012345678] §
 {"a":19.90}↵ § a varchar § § a § 19.90 §
 a,b↵NA,1↵2.5,2↵ § a double § § sum(a) § 2.5 §
 a,b↵14/03/26 9:05,1↵ § a timestamp § time-pattern='dd/MM/yy H:mm' § year(a), hour(a) § 2026 9 §
 a,b↵1,2↵3↵4,5,6↵"7"x,8↵9,1↵ § § broken=skip § sum(a) § 10 § 3 lines of
 {"a":1}↵oops↵{"a":"x",↵{"a":2}↵ § § broken=skip § sum(a) § 3 § 2 lines of
 {"a":1}↵{"a":2,"b § § § sum(a) § 1 § unfinished
 a,b↵1,20↵2,3 § § unfinished=skip § sum(b) § 20 § unfinished
 a,b↵"x\\"y",1↵ § § quotes=backslash § a § x"y §
 a;b↵"x;1↵y;2↵ § § quotes=none § min(a) § "x §
 {"e":"trade","E":5}↵ § § rename=E:time § e, time § trade 5 §
 {"a":"cut \\ud83d"}↵ § § § length(a) § 5 §
 ,city↵anna,Rome↵bob,Oslo↵ § § § count(city) § 2 §
 a;b↵x;950↵y;12.000↵ § b bigint § § sum(b) § 12950 § read as 12000
 a,kg↵"3,17",1.250↵ § § decimal=point § kg § 1.25 § compares as text
 a,b↵1,9/30/2026 9:05↵ § § § a § 1 § column b compares as text
 {"a":9}↵{"a":"25"}↵ § § § count(a) § 2 § column a compares as text
 {"a":"9"}↵{"a":"100"}↵ § § § max(a) § 9 § column a holds numbers as text
 {"a":"9"}↵{"a":"100"}↵ § § § count(*) filter (a > '5') § 1 § column a holds numbers as text
 {"a":"9"}↵{"a":"100"}↵ § § § first(a order by a) § 100 § column a holds numbers as text
 {"a":"9"}↵{"a":"100"}↵ § § § max(a::bigint), count(distinct a) § 100 2 §
 {"a":"9"}↵{"a":"100"}↵ § a varchar § § max(a) § 9 §
 {"a":"10115"}↵{"a":""}↵{"a":"01067"}↵ § § § max(a) § 10115 §
 {"a":{"m":"GET"}}↵ § § § a.m::varchar § "GET" § (a->>'name')
 {"a":{"m":"GET"}}↵ § § § a->>'m' § GET §
 {"a":[10,20]}↵ § § § len(a) § 7 § json_array_length
 a;b↵10.2026;950↵11.2026;12.000↵ § § § sum(b) § 962.0 § for 12000 or 12
 a,b↵1352171357891584011,1↵NaN,2↵ § § § count(a) § 2 § loses digits as a double
 a,b↵1352171357891584011,1↵17.0,2↵ § a bigint § § max(a) § 1352171357891584011 §
 a,b↵1e+05,1↵1.5e+07,2↵ § a bigint § § sum(a) § 15100000 §
 a,b↵05,1↵99,2↵100,3↵ § § § max(a) § 99 § line 2 has '05'
 a,b↵-,1↵-,1↵-,1↵9,2↵ § § § max(a) § 9 § column a compares as text
 a,b↵25-989-741-2988,12 Main St↵ § § § count(a) § 1 §
 a,b↵1,x↵2,"Dear Bob↵thanks, Ann↵the 12" one"↵3,y↵ § § broken=skip § sum(a) § 4 § 3 lines of
 Ann,B,f↵Bob,5,t↵ § a varchar, b varchar, c boolean § § count(c) § 2 §
 ,city↵0,Rome↵ § column1 bigint, town varchar § § count(city) § 1 § header=no
 a,b↵31 Okt 2026,1↵ § § § b § 1 § column a compares as text
 a,b↵05,1↵007,1↵ § § § max(a) § 05 § column a compares as text
 a,b↵1.5,1↵1352171357891584011.0,1↵ § § § count(a) § 2 § loses digits as a double
 {"a":{"m":"GET"}}↵ § § § (a->'m')::text § "GET" § (a->>'name')
 Ann,↵Bob,5↵ § a varchar, b bigint § § count(a) § 2 §
 who,n↵Bob,5↵ § a varchar, b bigint § § sum(n) § 5 § header=no
 a;b;c↵1;Meier, Anna;3,5↵2;Kurz, Ben;4,5↵ § § § sum(c) § 8.0 §
 a,b↵9,1↵5 kg,1↵6 kg,1↵ § § § max(a) § 9 § column a compares as text
 a;b↵"Best of;5↵plain;6↵short↵12";8↵ § § § count(a) § 1 § quotes=none
 a;b↵"Best of;5↵plain;6↵12";8↵ § § quotes=doubled § count(a) § 1 §
 a,b↵1,"cut↵2,x↵4,"y"↵8,"cut↵16,z↵ § § broken=skip § sum(a) § 22 § 2 lines of
 {"a":{"ms":9}}↵ § § § count(a.ms) § 1 § parts of a are JSON
 {"a":{"ms":9}}↵{"a":{"ms":100}}↵ § § § max(a.ms::int) § 100 §
 a,b↵2026-07-01 12:00:00,1↵ § § § hour(a at time zone 'Europe/Berlin') § 14 § taken as UTC
 a,b↵2026-07-01 12:00:00,1↵ § a timestamp § § hour(a at time zone 'Europe/Berlin') § 10 §
 """)
    void optionsAndNotes(String content, String columns, String options, String items, String expected, String note)
            throws Exception {
        SqlResult result = on(csv(content.replace('↵', '\n'))
                        .withColumns(Objects.toString(columns, ""))
                        .withOptions(Objects.toString(options, "")))
                .query("select " + items + " from t");
        assertEquals(expected, rows(result));
        assertHas(result.report().notes(), Objects.toString(note, "[]"));
    }

    @Test
    void numbersInStringsGetANoteWhereTheirOrderMatters() throws Exception {
        Sql sql = on(csv("{\"a\":\"9\",\"b\":1}\n{\"a\":\"100\",\"b\":2}\n"));
        for (String query : List.of(
                "select b, a from t order by 2",
                "from t order by all",
                "select max(x) from (select a as x from t)",
                "select arg_max(b, a) from t",
                "select rank() over (order by t.a) from t",
                "select b from t where a between '1' and '5'")) {
            assertHas(query + sql.query(query).report().notes(), "numbers as text", "a::bigint");
        }
        for (String query :
                List.of("from t where a = '9'", "select b, a from t order by 1", "select arg_max(a, b) from t")) {
            assertEquals(List.of(), sql.query(query).report().notes(), query);
        }
        assertHas(EachPath.answer(sql, "select sum(a) from t"), "HYP-SQL-", "numbers as text");
    }

    @Test
    void filesWithOneSeparatorShareTheirDecimalSignUnlessTheyContradictEachOther() throws Exception {
        Files.writeString(folder.resolve("a"), "shop\tn\nA\t1.200,50\n");
        Files.writeString(folder.resolve("b"), "shop\tn\nB\t2.400\n");
        Files.writeString(folder.resolve("c"), "shop,n\nC,1.125\n");
        FileTable table = FileTable.of("t", folder);
        String query = "select list(n order by shop) from t";
        assertHas(EachPath.answer(on(table), query), "[1200.5, 2400.0, 1.125]", "b has '2.400', which is read as 2400");
        assertEquals("[1200.5,2.4,1.125]", rows(on(table.withOptions("decimal-by=file")), query));
        assertFails(
                Kind.FILE,
                on(table.withColumns("n decimal(4,1)")),
                query + " where shop = 'B'",
                "line 2 of",
                "'2.400'");
        Files.writeString(folder.resolve("d"), "shop\tn\nD\t0.5\n");
        assertHas(EachPath.answer(on(table), query), "[1200.5, 2.4, 1.125, 0.5]", "decimal-by=file");
    }

    @Test
    void anErrorHasTheNotesOfItsColumnsAboveItsPlace() throws Exception {
        String error = EachPath.answer(on(csv("a,b\n5,6\nNA,x\n")), "select sum(a) from t");
        assertHas(error, "sum(VARCHAR)", "line 3 has 'NA'", "if that is meant\nline 1: select");
        assertFalse(error.contains("column b"), error);
    }

    @Test
    void declaredColumnsShowThatTabsHaveAnEmptyColumn() throws Exception {
        FileTable part = table("-part", "1\t\tAnn Lee\n2\t\tBob Ray\n".getBytes(UTF_8));
        assertEquals(
                "Ann Lee",
                rows(on(part.withColumns("id bigint, title varchar, name varchar")), "select min(name) from t"));
        assertHas(EachPath.answer(on(part), "from t"), "separator=tab");
    }

    @Test
    void anExponentGivesNoWholeNumberThatIsRounded() throws IOException {
        for (String each : List.of("1.5e0", "1.23457E+11")) {
            assertFails(
                    Kind.FILE, on(csv("a,b\n" + each + ",1\n").withColumns("a bigint")), "from t", each, "no BIGINT");
        }
    }

    @Test
    void aShortYearIsNotTakenForADay() throws IOException {
        assertFails(
                Kind.FILE, on(csv("a,b\n14/03/26,1\n").withColumns("a date")), "from t", "line 2 of", "time-pattern");
    }

    @Test
    void foldersGiveColumnsAndBackupsAreLeftOut() throws Exception {
        for (int day = 1; day <= 2; day++) {
            Path file =
                    Files.createDirectory(folder.resolve("day=2026-03-0" + day)).resolve("a.csv");
            Files.copy(
                    Files.writeString(file, "a,b\n" + "1,2\n".repeat(day == 1 ? 1 : 100_000)),
                    file.resolveSibling("a.csv~"));
        }
        SqlResult result = on(FileTable.of("t", folder).withOptions("path-columns=yes"))
                .query("select day + 1, sum(a) from t group by 1 order by 1");
        assertEquals("2026-03-02 1; 2026-03-03 100000", rows(result));
        assertHas(result.report().notes(), "a.csv~", "left out");
    }

    @Test
    void lineEndsWithinAndBetweenRowsOutlastDuckDbsBuffers() throws Exception {
        String text = "x".repeat(80);
        for (String row : List.of("\"" + text + "\r\nb,1\r\n\",1\r\n", text + ",1\r\n\r\n")) {
            Sql sql = engine.local().with(csv("a,n\r\n" + row.repeat(100_000)));
            assertEquals("100000", rows(sql, "select sum(n) from t"));
            assertEquals("100000", EachPath.forcing(ReadPath.DIRECT, () -> rows(sql, "select sum(n) from t")));
        }
    }

    @Test
    void aWideFileThatIsNotPlainFitsASmallBudget() throws Exception {
        assertEquals(
                "2100",
                rows(
                        engine.local().with(csv(("1, ".repeat(784) + "1\n").repeat(2_100))),
                        "select sum(column785) from t"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1.250 0,5|7 n/a|1250.0", "1,250 0,5|0.5 2|1.25", "1.250 0.5|0,5 2|1.25"})
    void aFileKeepsTheSignThatItsOtherColumnsShow(String first, String second, String kg) throws Exception {
        Files.writeString(folder.resolve("a"), ("kg rate\n" + first + "\n").replace(' ', '\t'));
        Files.writeString(folder.resolve("b"), ("kg rate\n" + second + "\n").replace(' ', '\t'));
        SqlResult result = engine.local().with(FileTable.of("t", folder)).query("select max(kg) from t");
        assertEquals(kg, rows(result));
        assertHas(result.report().notes(), "disagree on the decimal sign of the column kg");
    }
}
