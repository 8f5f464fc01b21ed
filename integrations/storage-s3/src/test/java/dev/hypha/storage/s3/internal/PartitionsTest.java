package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a query for one partition reads, and what it says where it must guess. [TableLawTest] has the law.
@Tag("process")
@Timeout(300)
class PartitionsTest {
    private static final String SECOND_DAY = " from t where day = '2026-03-02'";
    private static final String FIRST_DAY = "GET /hypha/[^?]+2026-03-01/.*";

    private static Sql.Engine engine;

    private final ObjectPath top = Server.newPrefix();

    @TempDir
    Path folder;

    private Proxy proxy;

    @BeforeAll
    static void startEngine() {
        engine = Sql.startEngine(500_000_000);
    }

    @AfterAll
    static void endEngine() {
        engine.close();
    }

    @BeforeEach
    void connect() throws IOException {
        proxy = new Proxy();
    }

    @AfterEach
    void disconnect() throws IOException {
        if (proxy != null) {
            proxy.close();
        }
    }

    /// Stores an object for each day from 1 March on. A `select` stands for its rows as Parquet.
    private void days(String... contents) throws Exception {
        for (int each = 0; each < contents.length; each++) {
            String day = "day=2026-03-0" + (each + 1);
            if (contents[each].startsWith("select")) {
                Path file = folder.resolve("a.parquet");
                try (var duck = DriverManager.getConnection("jdbc:duckdb:");
                        var statement = duck.createStatement()) {
                    statement.execute("COPY (" + contents[each] + ") TO '" + file + "'");
                }
                Server.store().save(top.resolve(day + "/a.parquet"), Files.readAllBytes(file));
            } else {
                Server.put(top.resolve(day + (contents[each].startsWith("{") ? "/a.jsonl" : "/a.csv")), contents[each]);
            }
        }
    }

    private Sql table(String columns, String options) {
        return engine.local()
                .with(FileTable.inBucket("t", top.toString())
                        .withColumns(columns)
                        .withOptions("path-columns=yes " + options));
    }

    /// @param words those of the note on a guess; none if there must be no such note
    private static void assertAnswer(String rows, Sql sql, String query, String... words) throws InterruptedException {
        SqlResult result = sql.query(query);
        assertEquals(rows, result.rows().toString(), query);
        List<String> notes = result.report().notes().stream()
                .filter(note -> note.contains("prune"))
                .toList();
        assertEquals(Math.min(1, words.length), notes.size(), notes::toString);
        assertHas(notes.toString(), words);
    }

    @Test
    void otherDaysDecideOnTypesSignsAndColumns() throws Exception {
        days("version,n,coupon\n1.2.1,1,X\n", "version,n\n1.10,5\n1.1,7\n", "version,n\n1.9,1\n");
        assertAnswer(
                "[[1.1, 7, null, 2026-03-02], [1.10, 5, null, 2026-03-02]]",
                table("", ""),
                "select *" + SECOND_DAY + " order by 1");
        assertEquals(4, table("", "").query("describe t").rows().size());
        days("shop;kg\na;0,5\n", "shop;kg\na;1.250\nb;2.125\n", "shop;kg\na;3\n");
        assertAnswer("[[3375.0]]", table("", ""), "select sum(kg)" + SECOND_DAY);
    }

    @Test
    void aWordForAMissingValueMakesItsKeyATextAlsoWhereItIsNotNeeded() throws Exception {
        for (String zip : List.of("9", "10", "20", "NA")) {
            Server.put(top.resolve("zip=" + zip + "/a.csv"), "n\n1\n");
        }
        for (String options : List.of("", "prune=no")) {
            assertAnswer(
                    "[[10, 1], [20, 1]]",
                    table("n bigint", options),
                    "select zip, n from t where zip between '1' and '3' order by 1");
        }
    }

    @Test
    void footersTellTheColumnsOfATableThatIsLargerThanTheCache() throws Exception {
        String large = "select 1 as cents, md5(i::varchar) as pad from range(3000) r(i)";
        days("select 5.5 as cents, 'u1' as user", "select 7 as cents", large, large, large, "select 9 as cents");
        proxy.use("cache-bytes", "150000");
        assertAnswer("[[null, 7.0]]", table("", ""), "select user, cents" + SECOND_DAY);
        proxy.requests.clear();
        assertEquals(4, table("", "").query("describe t").rows().size());
        assertEquals(0, proxy.count("GET /hypha/[^?]+"), "footers are remembered");
    }

    @Test
    void declaredColumnsNeedNoOtherDaysUnlessTheirSignIsOpen() throws Exception {
        days("n;kg;user\n1;0,5;u1\n", "n;kg\n2;1.250\n", "n;kg\n3;3\n");
        String columns = "n bigint, kg double";
        assertAnswer("[[2]]", table(columns, ""), "select sum(t.n) as total" + SECOND_DAY + " order by total");
        assertAnswer("[[1.25]]", table(columns, "decimal=point"), "select kg" + SECOND_DAY);
        assertEquals(0, proxy.count(FIRST_DAY));
        assertAnswer("[[1250.0]]", table(columns, ""), "select kg" + SECOND_DAY);
        assertAnswer("[[null]]", table(columns, ""), "select user" + SECOND_DAY);
    }

    @Test
    void aTableThatIsLargerThanTheCacheSaysWhatIsGuessed() throws Exception {
        days("kg;user\n" + "0,5;u1\n".repeat(100), "kg\tn\n1.250\t1\n", "kg\tn\n3\t1\n");
        proxy.use("cache-bytes", "200");
        assertAnswer(
                "[[1.25]]",
                table("", ""),
                "select kg" + SECOND_DAY,
                "s3.cache-bytes",
                "the types of kg (declare",
                "the decimal sign of kg (set");
        assertAnswer("[[duckdb]]", table("", ""), "select user" + SECOND_DAY, "no other file has a column user");
        assertAnswer("[[1]]", table("", ""), "select count(*)" + SECOND_DAY);
        assertAnswer(
                "[[1.25, null]]", table("kg double, user varchar", "decimal=point"), "select kg, user" + SECOND_DAY);
        assertHas(table("", "").query("describe t").report().notes().toString(), "no further columns");
        assertHas(
                assertThrows(SqlException.class, () -> table("", "").query("select coupon" + SECOND_DAY))
                        .getMessage(),
                "no other file has a column coupon");
    }

    @Test
    void pruningOnRequestGuessesAndSaysSo() throws Exception {
        days("version,n\n1.2.1,1\n", "version,n\n1.10,1\n", "version,n\n1.9,1\n");
        assertAnswer("[[1.1]]", table("", "prune=yes"), "select version" + SECOND_DAY, "prune=yes", "types of version");
        assertAnswer("[[1.10]]", table("version varchar", "prune=yes"), "select version" + SECOND_DAY);
        assertEquals(0, proxy.count(FIRST_DAY));
    }

    @Test
    void aBrokenOrArchivedFileOfAnotherDayGivesANote() throws Exception {
        days("n,m\n1,2\n3,4,5\n", "n,m\n7,1\n", "n,m\n9,1\n");
        assertAnswer("[[7]]", table("", ""), "select n" + SECOND_DAY, "line 3 of " + top.resolve("day=2026-03-01"));
        days("n,m\n1,2\n");
        proxy.rule = request -> request.matches(FIRST_DAY) ? Proxy.Fault.ARCHIVED : Proxy.Fault.NONE;
        assertAnswer("[[7]]", table("", ""), "select n" + SECOND_DAY, "not all can be read", "2026-03-01");
    }

    @Test
    void aTableThatDoesNotArriveInTimeIsGuessed() throws Exception {
        days("n,m\n1,2\n", "n,m\n7,1\n", "n,m\n9,1\n");
        assertAnswer("[[7]]", table("n bigint", ""), "select n" + SECOND_DAY);
        proxy.rule = request -> request.matches(FIRST_DAY) ? Proxy.Fault.STALLED_BODY : Proxy.Fault.NONE;
        assertAnswer("[[7]]", table("", "").within(ofSeconds(16)), "select n" + SECOND_DAY, "timeout");
    }

    @Test
    void onlyTheDaysThatGiveRowsAreCheckedAgainstALog() throws Exception {
        days("select 5 as cents", "select 7 as cents");
        Server.put(top.resolve("_delta_log/0.json"), "{\"remove\":{\"path\":\"day=2026-03-01/a.parquet\"}}");
        for (String options : List.of("", "prune=no")) {
            assertAnswer("[[7]]", table("", options), "select cents" + SECOND_DAY);
            assertHas(
                    assertThrows(SqlException.class, () -> table("", options).query("from t where day < '2026-03-02'"))
                            .getMessage(),
                    "has removed rows");
        }
    }

    @Test
    void theLogOfSparkGivesANote() throws Exception {
        days("n,m\n1,2\n");
        Server.put(top.resolve("_spark_metadata/0"), "v1\n");
        assertHas(table("", "").query("from t").report().notes().toString(), "_spark_metadata", "not committed");
    }

    @Test
    void theOtherDaysOfOneWorkerDecideForAnother() throws Exception {
        days("kg;n\n0,5;none\n", "kg;n\n4;1\n", "kg;n\n3;1\n");
        ObjectPath other = Server.newPrefix();
        Server.put(other.resolve("day=2026-03-02/a.csv"), "kg;n\n1.250;2\n");
        List<ClusterConfig> configs = new ArrayList<>();
        for (ObjectPath each : List.of(top, other)) {
            configs.add(ClusterConfig.load(
                    Files.writeString(
                            folder.resolve("node.yaml"),
                            "{cluster: test, sql: {tables: {t: '" + each
                                    + "'}, columns: {t: kg double}, formats: {t: path-columns=yes}}}"),
                    Map.of()));
        }
        try (TestCluster cluster = TestCluster.start(2, ClusterTransport.TCP, 1, (name, node) -> {
            if (!name.equals(TestCluster.CLIENT)) {
                node.config(configs.removeFirst());
            }
        })) {
            Sql sql = engine.of(cluster.client()).strict().waiting(ofMinutes(1));
            assertAnswer("[[1254.0]]", sql, "select sum(kg)" + SECOND_DAY);
            assertAnswer("[[VARCHAR]]", sql, "select distinct typeof(n)" + SECOND_DAY);
            assertAnswer("[[3]]", sql, "select sum(n)" + SECOND_DAY, "fails with all of them", "the types of n");
        }
    }
}
