package dev.hypha.sql.duckdb;

import static dev.hypha.sql.duckdb.Queries.assertFails;
import static dev.hypha.sql.duckdb.Queries.rows;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A result says when rows are missing or doubled because of where their files are.
@Tag("process")
class HoldersTest {
    @TempDir
    Path folder;

    @Test
    void aWorkerWithFilesIsMissedUntilItIsDeclaredGone() throws Exception {
        try (Nodes nodes = Nodes.start(folder, List.of("t"), ", formats: {t: origin=yes}", (_, _) -> {})) {
            Sql sql = nodes.sql().strict();
            Files.createLink(nodes.file(2, "t/a.csv"), Files.writeString(nodes.file(1, "t/a.csv"), "n,m\n1,2\n"));
            SqlResult both = EachPath.of(sql).query("select _node, parse_filename(_file) from t order by 1");
            assertEquals("node-1 a.csv; node-2 a.csv", rows(both));
            assertHas(both.report().notes(), "the same files", "same-on-all");
            try (Stream<Path> copies = Files.find(
                    folder.resolve("temp"), 2, (each, _) -> each.toString().endsWith(".parquet"))) {
                for (Path each : copies.toList()) {
                    Files.delete(each);
                }
            }
            assertEquals("2", rows(EachPath.of(sql), "select sum(n) from t"), "a cleaner has removed the copies");

            for (int worker : List.of(3, 2)) {
                nodes.cluster().runtime("node-" + worker).close();
            }
            Await.value(
                    () -> nodes.sql().query("from t").report().missing(),
                    all -> all.size() == 1 && all.toString().contains("has left"));
            assertFails(Kind.INCOMPLETE, sql, "select sum(n) from t", "hypha node gone node-2");
            var _ = nodes.cluster().client().operator().declareGone(new NodeId("node-2"));
            assertEquals("1", rows(sql, "select sum(n) from t"));
        }
    }
}
