package dev.hypha.bench.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.local.LocalRuntime;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/// Lets one worker of 400 MB put parents to sleep, and measures what they cost it and its next call.
public final class DurableSleepers {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final int CHUNK = 10_000;

    private DurableSleepers() {}

    /// Sleeps, and returns when it began.
    @DistributedFunction(idempotent = true)
    public static long trial(int days) throws InterruptedException {
        long began = System.nanoTime();
        if (days > 0) {
            RUNS.incrementAndGet();
            Durable.current().sleep("trial", Duration.ofDays(days));
        }
        return began;
    }

    /// @param copies further parents that are made by copying rows, because a million take half an hour to run
    static void measure(String url, int parents, int copies) throws IOException, InterruptedException {
        try (BenchJvm worker =
                BenchJvm.start(List.of("-Xms400m", "-Xmx400m"), DurableSleepers.class, url, parents, copies)) {
            List<String> figures = worker.read();
            List<String> names = List.of(
                    "parents put to sleep by a worker of 400 MB",
                    "a second, with their submission",
                    "further ones, as copies of their rows",
                    "MB of heap in use then",
                    "start of a new call / without them (goal <= 2)",
                    "the same after a restart",
                    "parents that ran again after it");
            for (int i = 0; i < names.size(); i++) {
                System.out.printf(Locale.ROOT, "%-48s %10.2f%n", names.get(i), Double.parseDouble(figures.get(i)));
            }
        }
    }

    public static void main(String[] arguments) {
        BenchJvm.runAndEnd(() -> {
            try (HikariDataSource database = new HikariDataSource()) {
                database.setJdbcUrl(arguments[0] + "?currentSchema=sleepers");
                database.setUsername("postgres");
                Backlog.execute(database, "CREATE SCHEMA sleepers; CREATE SCHEMA nobody");
                work(database, arguments[0], Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
            }
        });
    }

    private static void work(DataSource database, String url, int parents, int copies)
            throws SQLException, InterruptedException {
        try (LocalRuntime empty = start(url, "nobody")) {
            double rate;
            double heap;
            double before;
            try (LocalRuntime full = start(url, "sleepers")) {
                long began = System.nanoTime();
                fill(database, Durable.of(full), parents);
                rate = parents / ((System.nanoTime() - began) / 1e9);
                copy(database, copies);
                before = startRatio(full, empty);
                ManagementFactory.getMemoryMXBean().gc();
                heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6;
            }
            RUNS.set(0);
            try (LocalRuntime full = start(url, "sleepers")) {
                BenchJvm.answer(
                        parents,
                        rate,
                        Backlog.number(database, "SELECT count(*) FROM hypha_durable_queue WHERE seq > 1000000000"),
                        heap,
                        before,
                        startRatio(full, empty),
                        RUNS.get());
            }
        }
    }

    private static LocalRuntime start(String url, String schema) {
        LocalRuntime runtime =
                LocalRuntime.builder().functions(new DurableSleepersCatalogue()).start();
        var _ = Durable.start(
                runtime,
                DurableOptions.of(
                        Map.of("durable.url", url + "?currentSchema=" + schema, "durable.username", "postgres")));
        return runtime;
    }

    private static void fill(DataSource database, Durable durable, int parents)
            throws SQLException, InterruptedException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            for (int i = 1; i <= parents; i++) {
                var _ = durable.in(connection).submit("trial/" + i, DurableSleepersCalls.trial(30));
                if (i % CHUNK == 0) {
                    connection.commit();
                }
            }
            connection.commit();
        }
        for (int looks = 1;
                RUNS.get() < parents
                        || Backlog.number(database, "SELECT count(*) FROM hypha_durable_queue WHERE waiting IS NULL")
                                > 0;
                looks++) {
            Thread.sleep(100);
            if (looks % 600 == 0) {
                System.err.println(RUNS + " of " + parents + " parents sleep");
            }
        }
    }

    private static void copy(DataSource database, int copies) throws SQLException {
        long parked =
                Backlog.number(database, "SELECT coalesce(max(seq), 0) FROM hypha_durable_queue WHERE owner IS NULL");
        for (String table : List.of("hypha_durable_calls", "hypha_durable_waits", "hypha_durable_queue")) {
            Backlog.execute(
                    database,
                    "INSERT INTO " + table + " OVERRIDING SYSTEM VALUE SELECT copy.* FROM " + table
                            + " one, generate_series(1, " + copies
                            + ") n, jsonb_populate_record(one, jsonb_build_object('seq', 1000000000 + n, 'id', 'copy/' || n)) copy WHERE one.seq = "
                            + parked + "; ANALYZE " + table);
        }
    }

    /// The calls are of the sleepers' function, and so stand in their queue.
    private static double startRatio(LocalRuntime full, LocalRuntime empty) throws InterruptedException {
        List<Double> with = new ArrayList<>();
        List<Double> without = new ArrayList<>();
        for (int i = 0; i < Size.of(500, 2); i++) {
            with.add(nanosToStart(full));
            without.add(nanosToStart(empty));
        }
        return Figures.median(with) / Figures.median(without);
    }

    private static double nanosToStart(LocalRuntime runtime) throws InterruptedException {
        long submitted = System.nanoTime();
        return (double) (Durable.of(runtime)
                        .submit(UUID.randomUUID().toString(), DurableSleepersCalls.trial(0))
                        .join()
                - submitted);
    }
}
