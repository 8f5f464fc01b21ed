package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.EndedQuery;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// From nodes of a release without SQL, a query gets what operators can, and says what it lacks. Later ones lack
/// nothing.
@Timeout(300)
@Tag("long")
class SqlTest {
    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void aResultSaysWhatAReleasedNodeLacks(ReleasedState state, @TempDir Path folder) throws Exception {
        Path config = Files.writeString(
                folder.resolve("node.yaml"),
                "sql: {tables: {sales: '" + Files.writeString(folder.resolve("sales.csv"), "n\n7\n") + "'}}");
        try (ChildJvm released =
                        Program.build("released", "then", state.classPath()).node(1);
                ClusterRuntime today = ClusterRuntime.builder()
                        .config(ClusterConfig.load(config, Map.of()))
                        .cluster("shop")
                        .listen("tcp://127.0.0.1:0")
                        .peers(released.endpoint())
                        .start()) {
            Sql sql = Sql.of(today).waiting(Duration.ofMinutes(1));
            Await.until(() -> sql.query("from loads").rows().size() == 2);

            SqlResult sales = sql.strict().query("select sum(n) from sales");
            assertEquals("[[7]]", sales.rows().toString());
            assertEquals(
                    !state.has("sql"),
                    sales.report().notes().toString().contains("released-1 has no tables of files"),
                    sales::toString);
            SqlResult tasks = sql.strict().query("select name from tasks");
            assertEquals(
                    !state.has("sql"),
                    tasks.report().notes().toString().contains("released-1 is read as by 'hypha task ls'"),
                    tasks::toString);
            boolean remembers = today.operator()
                    .waiting(Duration.ofMinutes(2))
                    .ended(new EndedQuery("", "", List.of(), 1))
                    .isComplete();
            assertEquals(remembers, sql.query("from ended_tasks").report().isComplete());
        }
    }
}
