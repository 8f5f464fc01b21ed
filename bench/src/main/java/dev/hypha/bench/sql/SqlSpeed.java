package dev.hypha.bench.sql;

import dev.hypha.JoinHandle;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlResult;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the 22 queries of TPC-H at scale 1 over the same Parquet files: in bare DuckDB, on one node that has all files,
/// and from a client over three nodes with a third each. It fails if a result differs.
public final class SqlSpeed {
    private static final int NODES = 3;
    private static final int ROUNDS = Size.of(3, 1);
    private static final int TASKS = 1_000;

    private final Connection bare;
    private final Sql oneNode;
    private final Sql threeNodes;

    private record Times(double bare, double oneNode, double threeNodes, long bytesMoved) {}

    private SqlSpeed(Connection bare, Sql oneNode, Sql threeNodes) {
        this.bare = bare;
        this.oneNode = oneNode.strict().waiting(Duration.ofMinutes(1));
        this.threeNodes = threeNodes.strict().waiting(Duration.ofMinutes(1));
    }

    /// Runs the benchmark.
    ///
    /// @param arguments the numbers of some queries, `text` for text files, or none for all
    public static void main(String[] arguments) throws Exception {
        List<BenchJvm> workers = new ArrayList<>();
        try (TempFolder folder = TempFolder.create()) {
            if (arguments.length == 0 || arguments[0].equals("text")) {
                TextSpeed.run(folder.path());
                if (arguments.length > 0) {
                    return;
                }
            }
            Tpch.write(folder.path(), Size.isTiny() ? 0.003 : 1, NODES);
            try {
                List<String> peers = new ArrayList<>();
                for (int part = 1; part <= NODES; part++) {
                    workers.add(BenchJvm.start(List.of(), SqlWorker.class, folder.path(), part));
                }
                for (BenchJvm each : workers) {
                    peers.add(each.read().getFirst());
                }
                run(
                        folder.path(),
                        peers,
                        Stream.of(arguments).map(Integer::valueOf).toList());
            } finally {
                // A child whose worker has died deletes its files, while the whole folder is being deleted.
                workers.stream()
                        .flatMap(each -> each.handle().children())
                        .toList()
                        .forEach(child -> {
                            child.destroyForcibly();
                            child.onExit().join();
                        });
                workers.forEach(BenchJvm::close);
            }
        }
    }

    private static void run(Path folder, List<String> peers, List<Integer> chosen) throws Exception {
        try (Connection bare = DriverManager.getConnection("jdbc:duckdb:");
                Statement views = bare.createStatement();
                ClusterRuntime alone = SqlWorker.start(folder, "alone", "*.parquet");
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(peers.toArray(String[]::new))
                        .connectTimeout(Duration.ofMinutes(1))
                        .start()) {
            for (String table : Tpch.TABLES) {
                views.execute("CREATE VIEW " + table + " AS FROM '" + folder.resolve(table) + "/*.parquet'");
            }
            while (client.view().nodes().stream()
                            .filter(node -> node.facts().runsCalls())
                            .count()
                    < NODES) {
                Thread.sleep(10);
            }
            SqlSpeed speed = new SqlSpeed(bare, Sql.of(alone), Sql.of(client));
            speed.queries(
                    chosen.isEmpty()
                            ? IntStream.rangeClosed(1, Tpch.QUERIES).boxed().toList()
                            : chosen);
            speed.tasks(client);
        }
    }

    private void queries(List<Integer> numbers) throws Exception {
        for (int warmUp = 0; warmUp < Size.of(100, 0); warmUp++) {
            for (Sql each : List.of(oneNode, threeNodes)) {
                var _ = each.query(
                        "select count(*), max(n_name) from nation join region on n_regionkey = r_regionkey where r_regionkey < 3");
            }
        }
        Figures.header("query", "bare DuckDB, ms", "one node", "three nodes", "KB moved");
        List<Times> all = new ArrayList<>();
        for (int number : numbers) {
            Times times = measure(number);
            all.add(times);
            Figures.row(
                    "Q" + number,
                    times.bare * 1e3,
                    times.oneNode / times.bare,
                    times.threeNodes / times.bare,
                    times.bytesMoved / 1e3);
        }
        Figures.row(
                "geometric mean",
                mean(all, Times::bare) * 1e3,
                mean(all, Times::oneNode) / mean(all, Times::bare),
                mean(all, Times::threeNodes) / mean(all, Times::bare),
                "");
    }

    private static double mean(List<Times> all, ToDoubleFunction<Times> time) {
        return Math.exp(all.stream().mapToDouble(time).map(Math::log).average().orElseThrow());
    }

    /// Checks the results, which also warms up, and then lets the three take turns.
    private Times measure(int number) throws Exception {
        String query = Tpch.query(number);
        List<String> expected = linesOf(bareRows(query));
        SqlResult spread = threeNodes.query(query);
        Figures.check(
                "Q" + number + " on one node",
                expected,
                linesOf(oneNode.query(query).rows()));
        Figures.check("Q" + number + " on three nodes", expected, linesOf(spread.rows()));
        List<Figures.Work> ways =
                List.of(() -> bareRows(query), () -> oneNode.query(query), () -> threeNodes.query(query));
        List<List<Double>> seconds =
                ways.stream().<List<Double>>map(_ -> new ArrayList<>()).toList();
        for (int round = 0; round < ROUNDS; round++) {
            for (int way = 0; way < (Size.isTiny() && number > 1 ? 0 : ways.size()); way++) {
                Thread.sleep(Size.of(100, 0)); // the children of the last query open new databases
                seconds.get(way).add(Figures.seconds(ways.get(way)));
            }
        }
        List<Double> medians = seconds.stream()
                .map(each -> each.isEmpty() ? Double.NaN : Figures.median(each))
                .toList();
        return new Times(
                medians.get(0), medians.get(1), medians.get(2), spread.report().bytesMoved());
    }

    private List<List<@Nullable Object>> bareRows(String query) throws SQLException {
        List<List<@Nullable Object>> all = new ArrayList<>();
        try (Statement statement = bare.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                List<@Nullable Object> row = new ArrayList<>();
                for (int each = 1; each <= columns; each++) {
                    row.add(rows.getObject(each));
                }
                all.add(row);
            }
        }
        return all;
    }

    /// Rows with equal keys may come in any order, and the last digits of an average depend on the order of its sum.
    private static List<String> linesOf(List<List<@Nullable Object>> rows) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(value -> value instanceof Double number
                                ? Float.toString(number.floatValue())
                                : String.valueOf(value))
                        .collect(Collectors.joining("|")))
                .sorted()
                .toList();
    }

    private void tasks(ClusterRuntime client) throws Exception {
        List<JoinHandle<Void>> tasks = Stream.generate(() -> client.spawn(SqlWorkerCalls.hold()))
                .limit(TASKS)
                .toList();
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < Size.of(51, 1); round++) {
            Thread.sleep(Size.of(100, 0));
            millis.add(1e3
                    * Figures.seconds(() -> Figures.check(
                            "the number of tasks",
                            TASKS,
                            threeNodes
                                    .query("select * from tasks order by id")
                                    .rows()
                                    .size())));
        }
        tasks.forEach(JoinHandle::cancel);
        System.out.printf(
                Locale.ROOT, "%nall columns of %,d tasks on three nodes: %.0f ms%n", TASKS, Figures.median(millis));
    }
}
