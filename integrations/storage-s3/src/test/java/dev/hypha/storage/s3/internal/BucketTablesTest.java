package dev.hypha.storage.s3.internal;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Timeout(300)
class BucketTablesTest {
    private static final String DOWNLOAD = "GET /hypha/[^?]+";
    private final ObjectPath top = Server.newPrefix();

    @TempDir
    Path folder;

    private Proxy proxy;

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
        try (var duck = DriverManager.getConnection("jdbc:duckdb:");
                var statement = duck.createStatement()) {
            statement.execute("COPY (SELECT i, i % 3 AS shop FROM range(1000) r(i)) TO '" + sales
                    + "' (FORMAT parquet, PARTITION_BY shop)");
        }
        try (Stream<Path> files = Files.walk(sales)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                Server.store().save(top.resolve(sales.relativize(each).toString()), Files.readAllBytes(each));
            }
        }
        Path config = Files.writeString(
                folder.resolve("node.yaml"), "{cluster: test, sql: {tables: {sales: '" + top + "'}}}");
        String query = "select shop, sum(i) from sales group by 1 order by 1";
        try (TestCluster cluster = TestCluster.start(2, ClusterTransport.TCP, 1, (name, node) -> {
            if (!name.equals(TestCluster.CLIENT)) {
                node.config(ClusterConfig.load(config, Map.of()));
            }
        })) {
            Sql sql = Sql.of(cluster.client()).strict().waiting(ofMinutes(1));
            var expected = sql.with(FileTable.of("sales", sales)).query(query).rows();
            for (int each = 0; each < 2; each++) {
                assertEquals(expected, sql.query(query).rows());
                assertEquals(3, proxy.count(DOWNLOAD));
            }
        }
    }

    @Test
    void textFollowsItsObjectsAndIsNamedByThem() throws Exception {
        ObjectPath object = top.resolve("day=1/a b.csv");
        Server.put(top.resolve("notes.txt"), "no table");
        try (Sql.Engine engine = Sql.startEngine(500_000_000)) {
            Sql sql = engine.local()
                    .with(FileTable.inBucket("t", top + "/*/*.csv").withOptions("origin=yes path-columns=yes"));
            for (long amount : List.of(1L, 2L)) {
                Server.put(object, "shop;amount\na;" + amount);
                assertEquals(
                        List.of(List.of(amount, 1L, object.toString())),
                        sql.query("select amount, day, _file from t").rows());
            }
            Server.put(object, "shop;amount\na;1\nb;2;3\n");
            assertHas(
                    assertThrows(SqlException.class, () -> sql.query("from t")).getMessage(), "line 3 of " + object);
        }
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
