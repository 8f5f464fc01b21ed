package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.internal.generators.RandomQueries;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.duckdb.DuckDBStruct;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Queries over the files of three workers.
@Tag("trial")
@Tag("process")
class SplitQueriesTest {
    private static final int RANDOM_QUERIES = Integer.getInteger("hypha.sql.queries", Trial.size(60, 10_000));

    @TempDir
    static Path folder;

    private static Nodes nodes;
    private static Sql sql;

    @BeforeAll
    static void start() throws IOException, SQLException {
        nodes = Nodes.start(
                folder,
                List.of("a", "b", "lone", "mixed", "wide", "drift", "prices", "days", "nowhere"),
                ", same-on-all: {rates: '"
                        + Files.writeString(folder.resolve("rates.csv"), "currency,rate\nEUR,1\nUSD,2\n") + "'}",
                (_, _) -> {});
        sql = nodes.sql();
        for (int worker = 1; worker <= 3; worker++) {
            Queries.parquet(
                    nodes.file(worker, "a/rows.parquet"),
                    "FROM (" + RandomQueries.table("a", 300) + ") WHERE id // 100 = " + (worker - 1));
            Queries.parquet(
                    nodes.file(worker, "b/rows.parquet"),
                    "FROM (" + RandomQueries.table("b", 80) + ") WHERE id % 2 = " + (worker - 1));
        }
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @Test
    void theDatesOfAllWorkersAreReadInOneOrder() throws IOException, InterruptedException {
        Files.writeString(nodes.file(1, "days/a.csv"), "day,n\n03/04/2026,1\n");
        Files.writeString(nodes.file(2, "days/b.jsonl"), "{\"day\": \"14/05/2026\", \"n\": 2}\n");
        Files.writeString(nodes.file(3, "days/c.csv"), "day,n\n2026-04-30,4\n");
        String query = "select month(day), sum(n) from days where day > date '2026-04-01' group by 1 order by 1";

        assertEquals("4 5; 5 2", rows(sql, query));
        assertEquals("2026-04-30", rows(sql, "select day::date from days where n = 4"));
        assertEquals("2026-04-03", rows(sql, "select day::date from days where n = 1"));

        Files.writeString(nodes.file(3, "days/d.csv"), "day,n\n05/14/2026,8\n");
        assertFails(Kind.WRONG, sql, query, "'14/05/2026' and '05/14/2026'", "time-pattern");
    }

    @Test
    void randomQueriesEqualThoseOfOneDuckDbOverAllFiles() throws SQLException, InterruptedException {
        int compared = 0;
        int split = 0;
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement bare = duck.createStatement()) {
            bare.execute("SET TimeZone = 'UTC'; CREATE TABLE a AS FROM '" + folder
                    + "/*/a/*.parquet'; CREATE TABLE b AS FROM '" + folder + "/*/b/*.parquet'");
            long first = Long.getLong("hypha.seed", (Trial.SEED - 1) * RANDOM_QUERIES);
            for (long seed = first; seed < first + RANDOM_QUERIES; seed++) {
                if (seed > first && seed % 1000 == 0) {
                    System.out.println("trial: " + (seed - first) + " of " + RANDOM_QUERIES + " random queries");
                }
                String query = new RandomQueries(seed).next();
                List<String> expected;
                try (Statement each = duck.createStatement();
                        ResultSet rows = each.executeQuery(query)) {
                    expected = linesOf(rows);
                } catch (SQLException e) {
                    assertFails(Kind.WRONG, sql, query);
                    continue;
                }
                SqlResult result = assertDoesNotThrow(() -> sql.strict().query(query), "seed " + seed + ": " + query);
                assertEquals(
                        expected,
                        linesOf(result),
                        "seed " + seed + ": " + query + "\n" + result.report().steps());
                compared++;
                split += result.report().steps().getLast().work().contains("hypha_groups") ? 1 : 0;
            }
        }
        assertTrue(
                compared > RANDOM_QUERIES * 0.8 && split > RANDOM_QUERIES * 0.05,
                compared + " compared, " + split + " split");
    }

    private static List<String> linesOf(ResultSet rows) throws SQLException {
        List<Column> columns = new ArrayList<>();
        for (int each = 1; each <= rows.getMetaData().getColumnCount(); each++) {
            columns.add(new Column(
                    rows.getMetaData().getColumnLabel(each), rows.getMetaData().getColumnTypeName(each)));
        }
        List<List<Object>> all = new ArrayList<>();
        while (rows.next()) {
            List<Object> row = new ArrayList<>();
            for (int each = 1; each <= columns.size(); each++) {
                row.add(
                        switch (rows.getObject(each)) {
                            case DuckDBStruct struct -> struct.getMap();
                            case Timestamp time -> time.toLocalDateTime();
                            case null -> null;
                            case Object other -> other;
                        });
            }
            all.add(row);
        }
        return linesOf(columns, all);
    }

    private static List<String> linesOf(SqlResult result) {
        return linesOf(result.columns(), result.rows());
    }

    /// The last digits of a sum of doubles depend on the order of rows.
    private static List<String> linesOf(List<Column> columns, List<List<Object>> rows) {
        return Stream.concat(
                        Stream.of(columns.toString()),
                        rows.stream()
                                .map(row -> row.stream()
                                        .map(value -> value instanceof Double number
                                                ? Float.toString(number.floatValue())
                                                : String.valueOf(value))
                                        .collect(Collectors.joining("|")))
                                .sorted())
                .toList();
    }

    private static List<Long> rowsMoved(String query, Object... parameters) throws InterruptedException {
        return sql.query(query, parameters).report().steps().stream()
                .filter(step -> !step.node().equals("here"))
                .map(SqlReport.Step::rows)
                .sorted()
                .toList();
    }

    @Test
    void nodesSendGroupsFirstRowsAndFilteredRows() throws InterruptedException {
        assertEquals(
                List.of(0L, 0L, 1L),
                rowsMoved("with v as (from a) select count(*) from (select id, n from v) where id = 5"));
        assertEquals(List.of(2L, 2L, 2L), rowsMoved("select distinct id % 2 from a where n > 0 order by 1"));
        assertEquals(List.of(1L, 1L, 1L), rowsMoved("select count(*), avg(price), sum(big) from a where n > ?", 2));
        assertEquals(List.of(2L, 2L, 2L), rowsMoved("select id % 2 as id, sum(n) as n from a group by 1 order by n"));
        assertEquals(List.of(5L, 5L, 5L), rowsMoved("select s from a order by big desc limit ? offset 2", 3));
        assertEquals(
                List.of(0L, 0L, 0L, 1L, 2L, 4L),
                rowsMoved("select 1 from a join b on a.k = b.k and b.id < 3 where a.id < 4"));
    }

    @Test
    void groupByAllKeepsTheGroupsThatHavingAdds() throws InterruptedException {
        assertEquals(
                "ant; ant", rows(sql, "select lower(s) from a group by all having lower(s) = 'ant' and count(*) > 0"));
    }

    @Test
    void sumsAreExactBeyondTheDigitsOfADouble() throws InterruptedException {
        BigInteger total = sql.query("select big from a").rows().stream()
                .map(row -> BigInteger.valueOf((Long) row.getFirst()))
                .reduce(BigInteger.ZERO, BigInteger::add);
        assertTrue(total.bitLength() > 64);
        assertEquals(total.toString(), rows(sql, "select sum(big) from a"));
    }

    @Test
    void parametersReachNodesAsData() throws InterruptedException {
        String text = "x'); drop table a; --";
        SqlResult result = sql.query(
                "select $2, count(*) from a where s = $2 or id in (select unnest($3)) or id < $1",
                2,
                text,
                List.of(7, 8));
        assertEquals(text + " 4", rows(result));
        assertEquals(text + " 2", rows(sql, "select $2, count(*) from a where s = $2 or id < $1", 2, text));
    }

    @Test
    void aFileThatOnlyOneNodeHasIsReadFromTheOthers() throws IOException, InterruptedException {
        Files.writeString(nodes.file(2, "lone/only.jsonl"), "{\"n\": 5}\n{\"n\": 6}\n");
        for (int worker : List.of(1, 2)) {
            SqlResult result = EachPath.of(Sql.of(nodes.cluster().runtime(nodes.worker(worker))))
                    .strict()
                    .query("select sum(n) from lone");
            assertEquals("11", rows(result));
            assertEquals(worker == 2, result.report().bytesMoved() == 0);
            assertHas(result.report().notes(), "node " + nodes.worker(3) + " has no rows of lone");
        }
        assertFails(Kind.FILE, sql, "from nowhere", "nowhere does not exist");
    }

    @Test
    void aTableThatIsTheSameOnAllIsCountedOnce() throws InterruptedException {
        assertEquals("2 3", rows(EachPath.of(sql), "select count(*), sum(rate) from rates"));
        assertEquals(1, rowsMoved("from rates").size());
    }

    @Test
    void nodesAgreeOnTheTypesOfTheirFiles() throws IOException, InterruptedException, SQLException {
        Files.writeString(nodes.file(1, "mixed/1.csv"), "Zip,Amount\n1.50,2\n");
        Files.writeString(nodes.file(2, "mixed/2.csv"), "amount;zip;note\n0,5;0870;late\n");
        Queries.parquet(nodes.file(3, "mixed/3.parquet"), "select 'x' as zip, 4 as amount");
        SqlResult result = EachPath.of(sql).query("from mixed order by amount");
        assertEquals("0870 0.5 late; 1.50 2.0 NULL; x 4.0 NULL", rows(result));
        assertHas(result.report().notes(), "on node " + nodes.worker(1) + " lack the columns [note]");
        assertEquals(
                "Zip VARCHAR true",
                rows(sql, "select name, type, guessed from columns where table_name = 'mixed' and position = 1"));

        Files.writeString(nodes.file(2, "mixed/bad.csv"), "zip,amount\n1,2\n3,4,5\n");
        assertFails(Kind.FILE, EachPath.of(sql), "from mixed", "on node " + nodes.worker(2), "line 3 of", "bad.csv");
    }

    @Test
    void numbersOfJsonKeepTheirDigitsIfAnotherNodeHasStrings() throws IOException, InterruptedException {
        Files.writeString(nodes.file(1, "prices/1.jsonl"), "{\"price\": 19.90}\n");
        Files.writeString(nodes.file(2, "prices/2.jsonl"), "{\"price\": \"free\"}\n");
        assertEquals("19.90; free", rows(EachPath.of(sql), "from prices order by 1"));
    }

    @Test
    void aLargePartComesInPiecesAndLeavesNoFile() throws IOException, SQLException, InterruptedException {
        Queries.parquet(
                nodes.file(1, "wide/rows.parquet"),
                "select md5(i::varchar) as h, (hash(i)::hugeint - 9223372036854775808)::bigint as n from range(300000) t(i)");
        SqlResult result = sql.query("select count(distinct h) from wide");
        assertEquals("300000", rows(result));
        assertEquals(rows(sql, "select sum(n) from wide"), rows(sql, "select sum(distinct n) from wide"));
        assertTrue(result.report().bytesMoved() > 8_000_000, result.report()::toString);
        try (Stream<Path> files = Files.walk(folder.resolve("temp"), 2)) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.getFileName().toString().startsWith("part"))
                            .toList());
        }
    }

    @Test
    void theCatalogueListsStateAndFiles() throws InterruptedException {
        assertHas(
                rows(sql, "show tables"),
                "tasks state The tasks",
                "a files Files on " + String.join(", ", nodes.cluster().workers()));
        assertHas(rows(sql, "describe a"), "price DECIMAL(9,2)");
        assertHas(rows(sql, "select column_name, max from (summarize a)"), "id 299");
        assertFails(Kind.WRONG, sql, "select 1 from ratse", "did you mean rates?");
        assertFails(
                Kind.WRONG, sql, "select pricee from a", "\"price\"", "line 1: select pricee from a\n               ^");
    }

    @Test
    void driftingTypesGiveOneAnswerWhereverTheirFilesAre() throws Exception {
        List<List<String>> families = List.of(
                List.of("null", "9::smallint", "100", "9.5", "2.25::double", "3::ubigint"),
                List.of("null", "[10, 20]", "[30::bigint]", "[1.5]"),
                List.of("null", "{a: 100}", "{a: 9.5, b: 2}"),
                List.of("date '2026-01-02'", "timestamp '2026-01-01 10:00:00'"),
                List.of("1", "2.5::double", "'x'"));
        List<String> texts = List.of("v,w\n1,1\n", "v;w\n2,5;1\n", "v,w\ntrue,1\n", "{\"v\": 7}\n", "v,w\n,1\n");
        String query = "select typeof(v), v::varchar from %s order by 2";
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement bare = duck.createStatement()) {
            for (int seed = 0; seed < Trial.size(10, 300); seed++) {
                Random random = new Random(31L * seed);
                List<String> family = families.get(seed % families.size());
                boolean hasTexts = seed % 10 == 5 || seed % 10 == 9;
                List<Path> files = new ArrayList<>();
                for (int each = 0; each < 4; each++) {
                    Path file = nodes.file(1 + random.nextInt(3), "drift/" + each);
                    files.add(
                            hasTexts && each > 0
                                    ? Files.writeString(file, texts.get(random.nextInt(texts.size())))
                                    : Queries.parquet(
                                            file, "select " + family.get(random.nextInt(family.size())) + " as v"));
                }
                List<String> spread =
                        linesOf((hasTexts ? EachPath.of(sql) : sql).strict().query(query.formatted("drift")));
                Path together = Files.createDirectory(folder.resolve("together-" + seed));
                for (Path each : files) {
                    Files.move(each, together.resolve(each.getFileName()));
                }
                assertEquals(
                        linesOf(sql.with(FileTable.of("t", together)).query(query.formatted("t"))),
                        spread,
                        "seed " + seed);
                if (!hasTexts) {
                    assertEquals(
                            linesOf(bare.executeQuery(
                                    query.formatted("read_parquet('" + together + "/*', union_by_name = true)"))),
                            spread,
                            "seed " + seed);
                }
            }
        }
    }
}
