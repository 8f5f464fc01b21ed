package dev.hypha.bench.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.InTurns;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.Size;
import dev.hypha.durable.Durable;
import dev.hypha.local.LocalRuntime;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.sql.DataSource;

/// Measures durable calls on a PostgreSQL of its own, in turns with a bare SQL loop and db-scheduler.
public final class DurableSpeed {
    private static final String BARE = "bare SKIP LOCKED, 2 loops, batches of 100";
    private static final String SCHEDULER = "db-scheduler, 200 threads";
    private static final String DURABLE = "durable, 2 workers with 100 slots";
    private static final String LIMITED = "the same, limited by 1,000 keys";

    private final DataSource database;
    private final Map<String, String> keys;
    private final BareBacklog bare;
    private final boolean isShort;
    private long ids;

    private record Round(double tasksPerSecond, double commitsPerTask) {}

    private DurableSpeed(DataSource database, Map<String, String> keys, boolean isShort) throws SQLException {
        this.database = database;
        this.keys = keys;
        this.bare = new BareBacklog(database);
        this.isShort = isShort;
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                        .setServerConfig("listen_addresses", "127.0.0.1")
                        .setServerConfig("fsync", "on")
                        .setServerConfig("full_page_writes", "on")
                        .setServerConfig("synchronous_commit", "on")
                        .start();
                HikariDataSource pool = new HikariDataSource()) {
            String url = "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres";
            pool.setJdbcUrl(url);
            pool.setUsername("postgres");
            pool.setMaximumPoolSize(24);
            DurableSpeed speed = new DurableSpeed(
                    pool,
                    Map.of("durable.url", url, "durable.username", "postgres"),
                    List.of(arguments).contains("--short"));
            speed.throughput();
            speed.latency();
            DurableSleepers.measure(
                    url,
                    Size.of(Integer.getInteger("hypha.bench.sleepers", speed.isShort ? 50_000 : 1_000_000), 20),
                    speed.isShort ? Size.of(950_000, 0) : 0);
        }
    }

    private void throughput() throws Exception {
        Map<String, Backlog> backlogs = new LinkedHashMap<>();

        backlogs.put(DURABLE, new DurableBacklog(database, keys, BareBacklog.BATCH, false));
        backlogs.put(LIMITED, new DurableBacklog(database, keys, BareBacklog.BATCH, true));
        if (!isShort) {
            backlogs.put("durable, 2 workers with the default 50", new DurableBacklog(database, keys, 50, false));
        }
        backlogs.put(BARE, bare);
        backlogs.put(SCHEDULER, new DbSchedulerBacklog(database));
        int tasks = Size.of(isShort ? 15_000 : 50_000, 300);
        for (Backlog each : Size.isTiny() ? List.<Backlog>of() : backlogs.values()) {
            Round unusedWarmUp = measure(each, tasks);
        }
        Runs<Round> runs = Runs.alternate(List.copyOf(backlogs.values()), each -> measure(each, tasks));
        Runs.describe();
        Figures.header(tasks + " empty tasks", "tasks/s", "commits a task", "durable / this");
        List<String> names = List.copyOf(backlogs.keySet());
        for (int each = 0; each < names.size(); each++) {
            Figures.row(
                    names.get(each),
                    runs.spread(each, Round::tasksPerSecond),
                    runs.median(each, Round::commitsPerTask),
                    runs.ratioTo(each, Round::tasksPerSecond));
        }
        System.out.println();
    }

    private Round measure(Backlog backlog, int tasks) throws Exception {
        backlog.fill(tasks);
        Backlog.execute(database, "VACUUM ANALYZE");
        Backlog.execute(database, "CHECKPOINT");
        long commits = writingTransactions();
        long begun = System.nanoTime();
        backlog.work();
        double seconds = (System.nanoTime() - begun) / 1e9;
        Round round = new Round(tasks / seconds, (double) (writingTransactions() - commits) / tasks);
        backlog.reset();
        return round;
    }

    /// Only a transaction that writes gets a number.
    private long writingTransactions() throws SQLException {
        return Backlog.number(database, "SELECT txid_current()");
    }

    private void latency() throws Exception {
        DurableBacklog submitter = new DurableBacklog(database, keys, 0, false);
        try (LocalRuntime runtime = submitter.start(1, 0)) {
            Durable durable = Durable.of(runtime);
            compare(
                    "one submit / one bare insert",
                    "<= 1.2",
                    () -> durable.submit(nextId(), DurableBacklogCalls.empty(0)));
        }
        submitter.reset();
        try (LocalRuntime runtime = submitter.start(2, 50)) {
            Durable durable = Durable.of(runtime);
            compare(
                    "submit to result, idle / one bare insert",
                    "<= 5",
                    () -> durable.submit(nextId(), DurableBacklogCalls.empty(0)).join());
            List<Double> commits = new ArrayList<>();
            for (int call = 0; call < 11; call++) {
                long before = writingTransactions() + 1; // asking takes a number too
                durable.submit(nextId(), DurableBacklogCalls.empty(0)).join();
                commits.add((double) (writingTransactions() - before));
            }
            Figures.header("a single call", "commits");
            Figures.row("submit to result", Figures.median(commits));
        }
    }

    private String nextId() {
        return "single/" + ++ids;
    }

    /// Alternates after each action, because the time of a commit drifts.
    private void compare(String what, String goal, InTurns.Action ours) throws Exception {
        List<Double> own = new ArrayList<>();
        List<Double> inserts = new ArrayList<>();
        int count = Size.of(isShort ? 1_500 : 10_000, 5);
        for (int i = -count; i < count; i++) {
            long begun = System.nanoTime();
            ours.run();
            long between = System.nanoTime();
            bare.insert(nextId());
            if (i >= 0) {
                own.add((between - begun) / 1e3);
                inserts.add((System.nanoTime() - between) / 1e3);
            }
        }
        double mine = Figures.median(own);
        double insert = Figures.median(inserts);
        goal(what, mine / insert, String.format(Locale.ROOT, "%s   (%.0f us / %.0f us)", goal, mine, insert));
    }

    private static void goal(String what, double ratio, String goal) {
        System.out.printf(Locale.ROOT, "%-48s %10.2f   goal %s%n", what, ratio, goal);
    }
}
