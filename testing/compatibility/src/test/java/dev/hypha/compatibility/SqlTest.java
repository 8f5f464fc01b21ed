package dev.hypha.compatibility;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.EndedQuery;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlResult;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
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

    static List<ReleasedState> statesWithSql() throws IOException {
        return states().stream().filter(each -> each.has("sql")).toList();
    }

    @ParameterizedTest
    @MethodSource("statesWithSql")
    void eitherReleaseReadsTheFilesOfBoth(ReleasedState state, @TempDir Path folder) throws Exception {
        try (ClusterRuntime today = ClusterRuntime.builder()
                .config(ClusterConfig.load(withSales(folder, "today", "1.200,50"), Map.of()))
                .listen("tcp://127.0.0.1:0")
                .start()) {
            String peer = "--peer=" + today.endpoint().orElseThrow();
            String query = "select sum(n) from sales";
            try (ChildJvm _ = hypha(
                    state,
                    "node",
                    peer,
                    "--listen=tcp://127.0.0.1:0",
                    "--config=" + withSales(folder, "then", "0,25"))) {
                Sql sql = Sql.of(today).waiting(Duration.ofMinutes(1));
                Await.until(() -> sql.query("from loads").rows().size() == 2);
                assertEquals("[[1200.75]]", sql.strict().query(query).rows().toString());
                try (ChildJvm client = hypha(state, "sql", peer, "--strict", "--answer-timeout=60s", query)) {
                    assertHas(client.endsWith(0), "1200.75");
                }
            }
        }
    }

    private static Path withSales(Path folder, String node, String amount) throws IOException {
        Path sales = Files.writeString(folder.resolve(node + ".csv"), "shop;n\nA;" + amount + "\n");
        return Files.writeString(folder.resolve(node + ".yaml"), "sql: {tables: {sales: '" + sales + "'}}");
    }

    private static ChildJvm hypha(ReleasedState state, String... arguments) throws IOException {
        ClassPath.useCommands();
        return JvmCommand.of("dev.hypha.cli.Main", List.of(arguments))
                .classPath(state.classPath())
                .variables(Map.of("HYPHA_METRICS_LISTEN", "off"))
                .start();
    }
}
