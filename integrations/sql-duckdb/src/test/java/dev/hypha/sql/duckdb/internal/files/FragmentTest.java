package dev.hypha.sql.duckdb.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.sql.internal.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node does not trust the process that sends it a fragment.
@Tag("process")
class FragmentTest {
    @TempDir
    Path folder;

    @Test
    void aFragmentIsCheckedLikeAUsersQuery() throws IOException, InterruptedException {
        Path data = Files.writeString(folder.resolve("sales.csv"), "n\n1\n");
        Path config = Files.writeString(
                folder.resolve("node.yaml"), "sql: {tables: {sales: '" + data + "', other: '" + data + "'}}");
        try (ClusterRuntime node = ClusterRuntime.builder()
                .config(ClusterConfig.load(config, Map.of()))
                .listen("tcp://127.0.0.1:0")
                .start()) {
            assertEquals("", refusal(node, "BIGINT", "select n from sales; -- fine"));
            for (String each : List.of(
                    "copy sales to 'x'", "from other", "from read_text('" + config + "')", "select 1; select 2")) {
                assertEquals("REFUSED", refusal(node, "BIGINT", each), each);
            }
            assertEquals("WRONG", refusal(node, "BIGINT", "select 1) to 'x' --"));
            assertEquals("FILE", refusal(node, "INT) FROM range(1); COPY (SELECT CAST(1 AS INT", "from sales"));
        }
    }

    private static String refusal(ClusterRuntime node, String type, String sql) throws InterruptedException {
        return node.spawn(FileFunctionsCalls.fragment(
                        "sales", List.of(new TableColumn("n", type, false)), sql, Values.bytesOf(List.of())))
                .join()
                .refusal()
                .map(FileFunctions.Refusal::kind)
                .orElse("");
    }
}
