package dev.hypha.durable.model;

import static java.time.Duration.ofHours;

import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.TestDatabase;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After any drawn edit of its code, a workflow is blocked, or all that it has done and answered still counts once. It
/// goes on when the last code that did fit is back.
///
/// Seeds draw loop bounds, conditions, markers, added and removed steps, rollbacks, checkpoints, and both kinds of
/// retries. `-Dhypha.test.seed` is the first seed, and `-Dhypha.test.seeds` their number.
@Tag("trial")
class EditedCodeModelTest {
    private static final int SEEDS = 25;
    private static final int ROUNDS = 6;

    @TempDir
    Path folder;

    @Test
    @Tag("large")
    void editedCodeOnSqlite() throws Exception {
        run(
                5_000,
                () -> TestDatabase.sqlite(
                        Files.createTempDirectory(folder, "batch").resolve("calls.db")));
    }

    @Test
    @Tag("process")
    void editedCodeOnPostgres() throws Exception {
        run(500, TestDatabase::postgres);
    }

    /// Retries after a rollback of a marker, after a step before a checkpoint was removed, and around failed branches.
    @Test
    @Tag("large")
    void rareSeeds() throws Exception {
        run(LongStream.of(111, 232, 702, 783, 1032, 2609), TestDatabase.sqlite(folder.resolve("calls.db")));
    }

    private static void run(int fullSize, Callable<TestDatabase> databases) throws Exception {
        long end = Trial.SEED + Integer.getInteger("hypha.test.seeds", Trial.size(SEEDS, fullSize));
        for (long first = Trial.SEED; first < end; first += SEEDS) {
            run(LongStream.range(first, first + SEEDS), databases.call());
        }
    }

    private static void run(LongStream seeds, TestDatabase database) throws Exception {
        Map<Long, EditedAccount> accounts = new TreeMap<>();
        seeds.forEach(each -> accounts.put(each, new EditedAccount(each)));
        runRelease(database, accounts, 0);
        String ofWorker = database.sql("SELECT value FROM $waits WHERE kind = 'code' AND value LIKE '1 begun %'")
                .getFirst();
        for (int round = 1; round < ROUNDS; round++) {
            for (EditedAccount each : accounts.values()) {
                restamp(database, each, ofWorker, each.stamp());
                Consumer<EditedAccount> deployment = round < ROUNDS - 1 ? EditedAccount::edit : EditedAccount::rollBack;
                deployment.accept(each);
                restamp(database, each, each.stamp(), ofWorker);
            }
            runRelease(database, accounts, round);
        }
    }

    /// All versions have the same class files here. So a history has the worker's hash only while its version runs.
    private static void restamp(TestDatabase database, EditedAccount account, String from, String to)
            throws SQLException {
        database.sql("""
                UPDATE $waits SET value = '%s' WHERE kind = 'code' AND value = '%s'
                AND seq = (SELECT seq FROM $calls WHERE id = '%s')
                """.formatted(to, from, account.id()));
    }

    private static void runRelease(TestDatabase database, Map<Long, EditedAccount> accounts, int round)
            throws Exception {
        try (LocalRuntime runtime = LocalRuntime.builder()
                .functions(new AccountsCatalogue())
                .bind(Accounts.class, new Accounts(accounts))
                .start()) {
            Durable durable =
                    Durable.start(runtime, DurableOptions.of(database.keys()).lease(ofHours(1)));
            for (EditedAccount each : accounts.values()) {
                if (round == 0) {
                    each.submit(durable);
                }
                each.book(durable);
                each.book(durable);
            }
            List<EditedAccount> working = new ArrayList<>(accounts.values());
            Await.until(() -> "the rest of " + working, () -> {
                working.removeIf(each -> each.rests(durable));
                return working.isEmpty();
            });
            for (EditedAccount each : accounts.values()) {
                each.check(durable);
            }
        }
    }
}
