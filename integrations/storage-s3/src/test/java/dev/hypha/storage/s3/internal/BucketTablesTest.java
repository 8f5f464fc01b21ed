package dev.hypha.storage.s3.internal;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlResult;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.Generator;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@Timeout(300)
class BucketTablesTest {
    private static final String DOWNLOAD = "GET /hypha/[^?]+";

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

    @Test
    void parquetOnAllWorkersCountsOnceAndIsDownloadedOnce() throws Exception {
        Path sales = folder.resolve("sales");
        upload(sales, "SELECT i, i % 3 AS shop FROM range(1000) r(i)", "parquet, PARTITION_BY shop");
        Path config = Files.writeString(
                folder.resolve("node.yaml"), "{cluster: test, sql: {tables: {sales: '" + top + "'}}}");
        String query = "select shop, sum(i) from sales group by 1 order by 1";
        try (TestCluster cluster = TestCluster.start(2, ClusterTransport.TCP, 1, (name, node) -> {
            if (!name.equals(TestCluster.CLIENT)) {
                node.config(ClusterConfig.load(config, Map.of()));
            }
        })) {
            Sql sql = engine.of(cluster.client()).strict().waiting(ofMinutes(1));
            var expected = sql.with(FileTable.of("sales", sales)).query(query).rows();
            assertEquals(
                    List.of(List.of(334L)),
                    sql.query("select count(*) from sales where shop = ?", 0).rows());
            assertEquals(3 + 2, proxy.count(DOWNLOAD), "the footers, the partition and a sample");
            for (int each = 0; each < 2; each++) {
                assertEquals(expected, sql.query(query).rows());
                assertEquals(3 + 3, proxy.count(DOWNLOAD));
            }
        }
    }

    private void upload(Path local, String select, String format) throws Exception {
        try (var duck = DriverManager.getConnection("jdbc:duckdb:");
                var statement = duck.createStatement()) {
            statement.execute("COPY (" + select + ") TO '" + local + "' (APPEND, FORMAT " + format + ")");
        }
        try (Stream<Path> files = Files.walk(local)) {
            Parallel.forEach(
                    files.filter(Files::isRegularFile).toList(),
                    each -> Server.store()
                            .save(top.resolve(local.relativize(each).toString()), Files.readAllBytes(each)));
        }
    }

    @Test
    @Tag("trial")
    void aQueryForOneOfManyDaysFetchesFootersAndOneOtherObject() throws Exception {
        int days = Trial.size(30, 700);
        upload(
                folder,
                "SELECT i, DATE '2025-01-01' + i::int AS day FROM range(" + days + ") r(i)",
                "parquet, PARTITION_BY day");
        Sql sql = engine.local().with(FileTable.inBucket("t", top.toString()));
        assertEquals(2, sql.query("describe t").rows().size());
        for (String condition : List.of(
                "day = '2025-01-08'",
                "i > 0 and day > date '2025-01-09' - interval 2 day and day < '2025-01-09'",
                "year(day) = 2025 and strftime(day, '%m%d') in ('0108')")) {
            assertEquals(
                    List.of(List.of(7L)),
                    sql.query("select i from t where " + condition).rows());
            assertEquals(days + 2, proxy.count(DOWNLOAD), condition);
        }
    }

    @Test
    void theClockChoosesPartitions() throws Exception {
        upload(folder, "SELECT 1 AS i, DATE '2001-01-01' AS day", "parquet, PARTITION_BY day");
        upload(folder, "SELECT 2 AS i, DATE '2999-01-01' AS day", "parquet, PARTITION_BY day");
        Path config =
                Files.writeString(folder.resolve("node.yaml"), "{cluster: test, sql: {tables: {t: '" + top + "'}}}");
        try (TestCluster cluster = TestCluster.start(1, ClusterTransport.TCP, 1, (name, node) -> {
            if (!name.equals(TestCluster.CLIENT)) {
                node.config(ClusterConfig.load(config, Map.of()));
            }
        })) {
            Sql sql = engine.of(cluster.client()).strict().waiting(ofMinutes(1));
            for (String rest : List.of(
                    "where day > current_date - 1",
                    "where day >= now() - interval 1 day",
                    "join (values (2)) v(i) using (i) where day between today() and '3000-01-01'")) {
                assertEquals(
                        List.of(List.of(1L)),
                        sql.query("select count(*) from t " + rest).rows());
                assertEquals(2 + 1, proxy.count(DOWNLOAD), rest);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "csv", "parquet, WRITE_PARTITION_COLUMNS"})
    void leavingOutPartitionsChangesNoRows(String format) throws Exception {
        upload(folder, "SELECT 0 AS i, 5 AS dropped, '01' AS m, '7' AS k", format + ", PARTITION_BY (m, k)");
        upload(
                folder,
                "SELECT i, ['09', '10', '11'][i % 3 + 1] AS m, ['7', '10', 'a b:+', NULL][i % 4 + 1] AS k FROM range(12) r(i)",
                format + ", PARTITION_BY (m, k)");
        FileTable table = FileTable.inBucket("t", top.toString());
        for (String query : List.of(
                "select i, m, k from t where m = '10' and k < '8'",
                "select i from t where k is null or k = 'a b:+'",
                "select i from t where m = 9 or i = 1",
                "select i, dropped from t where m not in ('01', '09')",
                "select count(*) from t where m = '12'",
                "select count(t.dropped) from t join (values (1)) v(i) using (i) where m = '10'",
                "select a.i, b.i from t a left join t b on a.i = b.i + 1 and b.m = '10' where a.m = '11'",
                "with u as (select i, k as m from t) select i from u where m = '10'")) {
            assertSameBag(
                    engine.local()
                            .with(table.withOptions("path-columns=yes prune=no"))
                            .query(query)
                            .rows(),
                    engine.local()
                            .with(table.withOptions("path-columns=yes"))
                            .query(query)
                            .rows(),
                    query);
        }
    }

    @Test
    void aColumnOfATextFileHidesThatOfItsPath() throws Exception {
        Server.put(top.resolve("day=1/a.csv"), "day,n\n2,5\n");
        Server.put(top.resolve("day=2/a.csv"), "day,n\n3,6\n");
        assertEquals(
                List.of(List.of(5L)),
                engine.local()
                        .with(FileTable.inBucket("t", top.toString()).withOptions("path-columns=yes"))
                        .query("select n from t where day = 2")
                        .rows());
    }

    @Test
    void theDaysOfAStreamArePartitions() throws Exception {
        try (var store = new MemoryCheckpointStore();
                RunningStream job = StreamJob.of(
                                (in, out) -> in.events("in", View.class).to(out.sink("out")))
                        .source(
                                "in",
                                Generator.of(number -> View.of("/", number, 43_200 * number))
                                        .limit(10))
                        .sink(
                                "out",
                                FileSink.intoBucket(top.toString()).gzipped().byDay("at", ZoneOffset.UTC))
                        .workers(1)
                        .exactlyOnce(store, ofMinutes(1))
                        .start()) {
            job.join();
            Server.put(top.resolve("earlier.jsonl"), "{\"page\":\"/\"}\n");
            SqlResult day = engine.local()
                    .with(FileTable.inBucket("t", top.toString()).withColumns("page varchar"))
                    .query("select count(page) from t where day = '1970-01-02'");
            assertEquals(List.of(List.of(2L)), day.rows());
            assertHas(day.report().notes().toString(), "earlier.jsonl are in no folder of a day");
            assertEquals(2, proxy.count(DOWNLOAD + "jsonl.gz"));
        }
    }

    @Test
    void textFollowsItsObjectsAndIsNamedByThem() throws Exception {
        ObjectPath object = top.resolve("day=1/a b.csv");
        Server.put(top.resolve("notes.txt"), "no table");
        Sql sql = engine.local()
                .with(FileTable.inBucket("t", top + "/*/*.csv").withOptions("origin=yes path-columns=yes"));
        for (long amount : List.of(1L, 2L)) {
            Server.put(object, "shop;amount\na;" + amount);
            assertEquals(
                    List.of(List.of(amount, 1L, object.toString())),
                    sql.query("select amount, day, _file from t").rows());
        }
        Server.put(object, "shop;amount\na;1\nb;2;3\n");
        assertHas(assertThrows(SqlException.class, () -> sql.query("from t")).getMessage(), "line 3 of " + object);
    }

    @Test
    void theCacheStaysWithinItsLimitAndKeepsWhatIsInUse() throws IOException {
        proxy.use("cache-bytes", "25", "cache-folder", folder.toString());
        ObjectStore store = ObjectStore.get();
        for (String name : List.of("a", "b", "c")) {
            Server.put(top.resolve(name), name.repeat(10));
        }
        List<StoredObject> all = store.list(top);
        try (ObjectCopies held = store.copies(all.subList(0, 1))) {
            ObjectCopies given = store.copies(all.subList(1, 2));
            assertHas(
                    assertThrows(IOException.class, () -> store.copies(all.subList(2, 3)))
                            .getMessage(),
                    "30 bytes",
                    "s3.cache-bytes");
            given.close();
            store.copies(all.subList(2, 3)).close();
            assertFalse(Files.exists(given.paths().getFirst()));
            assertEquals("a".repeat(10), Files.readString(held.paths().getFirst()));
        }
    }
}
