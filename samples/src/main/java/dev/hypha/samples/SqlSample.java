package dev.hypha.samples;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.samples.workers.Folders;
import dev.hypha.samples.workers.WorkerMain;
import dev.hypha.samples.workers.Workers;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Queries files that lie on three workers, and the tasks that run there. Look at the queries in [#salesAreRight] and
/// [#tasksAreRight], and at how few bytes they move.
public final class SqlSample {
    private static final List<String> CITIES = List.of("Lisbon", "Oslo", "Zürich");
    private static final int WORKERS = 3;
    private static final int SALES_OF_EACH = 20_000;

    private record Sale(String city, long cents) {}

    record CityTotal(String city, long sales, long cents) {}

    record NodeTasks(NodeId node, int tasks) {}

    private SqlSample() {}

    /// Runs until it is cancelled.
    @DistributedFunction
    static void serve() throws InterruptedException {
        Thread.sleep(Duration.ofHours(1));
    }

    /// Runs the sample, and exits with 1 if an answer differs from that of a plain loop.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("hypha-sql");
        boolean isRight;
        try (Workers workers = Workers.of(WorkerMain.class, "sql")) {
            List<Sale> all = new ArrayList<>();
            for (int worker = 1; worker <= WORKERS; worker++) {
                List<Sale> own = sales(worker);
                all.addAll(own);
                Path file = write(own, folder.resolve("sales-" + worker), worker == WORKERS);
                workers.add("--config="
                        + Files.writeString(
                                folder.resolve(worker + ".yaml"), "sql: {tables: {sales: '" + file + "'}}"));
            }
            try (ClusterRuntime client = ClusterRuntime.builder()
                    .cluster("sql")
                    .client()
                    .peers(workers.endpoints())
                    .connectTimeout(Duration.ofMinutes(1))
                    .start()) {
                workers.awaitKnownTo(client);
                Sql sql = Sql.of(client).strict().waiting(Duration.ofSeconds(30));
                isRight = salesAreRight(sql, all) && tasksAreRight(sql, client);
            }
        } finally {
            Folders.delete(folder);
        }
        System.out.println(isRight ? "RIGHT: the answers equal those of plain loops" : "WRONG");
        System.exit(isRight ? 0 : 1);
    }

    private static boolean salesAreRight(Sql sql, List<Sale> all) throws InterruptedException {
        String query =
                "select city, count(*) as sales, sum(cents) as cents from sales where cents >= ? group by city order by city";
        List<CityTotal> answer = show(query, sql.query(query, 500)).as(CityTotal.class);

        Map<String, CityTotal> expected = new TreeMap<>();
        for (Sale sale : all) {
            if (sale.cents >= 500) {
                CityTotal before = expected.getOrDefault(sale.city, new CityTotal(sale.city, 0, 0));
                expected.put(sale.city, new CityTotal(sale.city, before.sales + 1, before.cents + sale.cents));
            }
        }
        return answer.equals(List.copyOf(expected.values()));
    }

    private static boolean tasksAreRight(Sql sql, ClusterRuntime client) throws InterruptedException {
        List<NodeTasks> expected = new ArrayList<>();
        List<JoinHandle<Void>> tasks = new ArrayList<>();
        for (int worker = 1; worker <= WORKERS; worker++) {
            NodeId node = new NodeId("worker-" + worker);
            expected.add(new NodeTasks(node, 100 * worker));
            for (int each = 0; each < 100 * worker; each++) {
                tasks.add(client.spawn(SqlSampleCalls.serve().on(Placement.onNode(node))));
            }
        }
        // The calls go before the query on each connection, so they have arrived.
        String query =
                "select node, count(*) as tasks from tasks where function like '%.serve' group by node order by node";
        List<NodeTasks> answer = show(query, sql.query(query)).as(NodeTasks.class);
        tasks.forEach(JoinHandle::cancel);
        return answer.equals(expected);
    }

    private static SqlResult show(String query, SqlResult result) {
        System.out.println(query);
        result.rows().forEach(row -> System.out.println("  " + row));
        System.out.printf(Locale.ROOT, "  %,d bytes moved%n%n", result.report().bytesMoved());
        return result;
    }

    private static List<Sale> sales(long seed) {
        Random random = new Random(seed);
        return Stream.generate(() -> new Sale(CITIES.get(random.nextInt(CITIES.size())), random.nextInt(10_000)))
                .limit(SALES_OF_EACH)
                .toList();
    }

    private static Path write(List<Sale> sales, Path file, boolean asJson) throws IOException {
        List<String> lines = new ArrayList<>(asJson ? List.of() : List.of("city,cents"));
        sales.forEach(sale -> lines.add(
                asJson
                        ? "{\"city\": \"" + sale.city + "\", \"cents\": " + sale.cents + "}"
                        : sale.city + "," + sale.cents));
        return Files.write(file, lines);
    }
}
