package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.TaskContext;
import dev.hypha.core.NodeOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Crashes, drains, lost leases and damaged rows.
@Timeout(180)
class RecoveryTest extends WithWorkers {
    @Test
    void afterACrashOnlyIdempotentCallsRunAgain() throws Exception {
        start();
        var _ = hold("once");
        var _ = hold("again");
        durable.submit("once", once("once"));
        durable.submit("again", repeatable("again"));
        awaitStarts("once", 1);
        awaitStarts("again", 1);
        scripts.define("again", () -> "attempt " + TaskContext.current().attempt());
        crashAndRestart();

        assertEquals("attempt 1", join("again"));
        assertEquals(new Failure.Lost(new NodeId("local")), failureOf("once"));
        assertEquals(1, scripts.starts("once"));
    }

    @Test
    void aCallRunsAloneAfterTwoCrashesAndIsPoisonedByTheThird() throws Exception {
        start();
        var _ = hold("poison");
        durable.submit("poison", repeatable("poison"));
        awaitStarts("poison", 1);
        crashAndRestart();
        awaitStarts("poison", 2);
        crashAndRestart();
        awaitStarts("poison", 3);
        assertEquals(2, describe("poison").crashes());

        durable.submit("neighbour", once("neighbour"));
        durable.submit("expires", once("expires"), Start.NOW.notAfter(ofMillis(1)));
        var _ = failureOf("expires"); // by now the worker would have started the neighbour
        assertEquals(0, scripts.starts("neighbour"));
        crashAndRestart();
        assertEquals(
                3,
                assertInstanceOf(Failure.Poisoned.class, failureOf("poison"))
                        .nodes()
                        .size());
        assertEquals("neighbour done", join("neighbour"));
    }

    @Test
    void aCallThatMakesProgressContinuesFromItsCheckpointHoweverOften() throws Exception {
        start();
        scripts.define("long", () -> {
            TaskContext task = TaskContext.current();
            int done = task.restored(Scripts.Position.class)
                    .map(Scripts.Position::done)
                    .orElse(0);
            if (done < 3) {
                task.checkpoint(new Scripts.Position(done + 1));
                Thread.sleep(FOR_EVER);
            }
            return "from " + done;
        });
        durable.submit("id", repeatable("long"));
        for (int run = 1; run <= 3; run++) {
            awaitStarts("long", run);
            Await.until(() -> database.count("$queue WHERE checkpoint IS NOT NULL AND crashes = 0") == 1);
            crashAndRestart();
        }
        assertEquals("from 3", join("id"));
    }

    @Test
    void aRunThatWasTakenOverCanWriteNeitherStepsNorItsOutcome() throws Exception {
        start(1, _ -> {});
        Semaphore resumed = new Semaphore(0);
        CompletableFuture<Throwable> refused = new CompletableFuture<>();
        List<Long> tokens = new CopyOnWriteArrayList<>();
        scripts.define("a", () -> {
            tokens.add(Durable.current().token());
            if (tokens.size() > 1) {
                return "second";
            }
            resumed.acquireUninterruptibly();
            try {
                Durable.current().step("late", once("late"));
            } catch (InterruptedException e) {
                refused.complete(e);
            }
            return "first";
        });
        durable.submit("id", repeatable("a"));
        Await.until(() -> tokens.size() == 1);
        LocalRuntime first = runtime;
        database.sql("DELETE FROM $leases");
        start();
        assertEquals("second", join("id"));

        resumed.release();
        assertInstanceOf(InterruptedException.class, refused.get());
        first.close();
        assertEquals("second", join("id"));
        assertEquals(0, describe("id").stepCount());
        assertTrue(tokens.get(1) > tokens.get(0), tokens::toString);
    }

    @Test
    void aDrainLetsCallsFinishAndHandsBackWhatItCutsOff() throws Exception {
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withDrainTimeout(ofMillis(1))));
        var _ = hold("once");
        var _ = hold("again");
        durable.submit("once", once("once"));
        durable.submit("again", repeatable("again"));
        awaitStarts("once", 1);
        awaitStarts("again", 1);
        runtime.close();
        assertEquals(0, database.count("$leases"));

        scripts.define("again", () -> "elsewhere");
        start();
        assertEquals("elsewhere", join("again"));
        assertInstanceOf(Failure.Lost.class, failureOf("once"));

        CountDownLatch gate = hold("finishes");
        runtime.close();
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withDrainTimeout(ofHours(1))));
        durable.submit("finishes", once("finishes"));
        awaitStarts("finishes", 1);
        Thread closer = Thread.startVirtualThread(runtime::close);
        Await.until(() -> runtime.self().state() == NodeInfo.State.DRAINING);
        durable.submit("next", repeatable("next"));
        gate.countDown();
        closer.join();
        assertEquals(List.of("SUCCEEDED"), database.sql("SELECT state FROM $outcomes WHERE seq = 3"));
        assertEquals(0, scripts.starts("next"));
    }

    @Test
    void aFunctionThatNoWorkerHasWaitsAndSaysSo() throws Exception {
        runtime = LocalRuntime.builder().functions(new ScriptsCatalogue()).start(); // nothing is bound
        try (LocalRuntime old = runtime) {
            durable = Durable.start(old, options());
            durable.submit("id", once("new"));
            awaitReason("id", "no worker has the function test.once");
        }
        start();
        assertEquals("new done", join("id"));
    }

    @Test
    void aDamagedRowBecomesADeadLetterAndAffectsNoOther() throws Exception {
        start(0, _ -> {});
        Map<String, String> damage = new LinkedHashMap<>();
        damage.put("function", "function_id = 1");
        damage.put("placement", "placement = '{'");
        damage.put("options", "options = 'x'");
        damage.put("callers", "callers = ''");
        damage.put("arguments", "arguments = substr(arguments, 1, 6)");
        for (var each : damage.entrySet()) {
            durable.submit(each.getKey(), once("damaged"));
            database.sql("UPDATE $calls SET " + each.getValue() + " WHERE id = '" + each.getKey() + "'");
        }
        durable.submit("intact", once("intact"));
        start();

        assertEquals("intact done", join("intact"));
        for (String id : damage.keySet()) {
            assertEquals("HYP-DUR-009", failureOf(id).code(), id);
            assertHas(describe(id).status().reason(), "HYP-DUR-009");
        }
        assertEquals(List.of("intact"), scripts.starts());

        database.sql("UPDATE $outcomes SET result = substr(result, 1, 6), failure = NULL WHERE state = 'SUCCEEDED'");
        assertRefused("HYP-DUR-009", () -> join("intact"));
        database.sql("UPDATE $calls SET options = '{}' WHERE id = 'options'");
        durable.operator().retry("options");
        assertEquals("damaged done", join("options"));
    }

    @Test
    void argumentsThatThisVersionCannotReadAreADeadLetter() throws Exception {
        start(0, _ -> {});
        durable.submit("id", once("a"));
        durable.submit("other", ScriptsCalls.fill(-1), Start.after(FOR_EVER));
        database.sql("UPDATE $calls SET arguments = (SELECT arguments FROM $calls WHERE id = 'other')");
        start();
        assertEquals("HYP-DUR-019", failureOf("id").code());
    }

    @Test
    void tablesOfALaterReleaseAreRefusedAndSpawnStillWorks() throws Exception {
        start();
        durable.submit("before", once("a")).join();
        database.sql("UPDATE $meta SET version = 99");
        assertHas(assertRefused("HYP-DUR-010", () -> durable.submit("id", once("a"))), "version 99");
        start();
        assertRefused("HYP-DUR-010", () -> durable.submit("id", once("a")));
        assertEquals("b done", runtime.spawn(once("b")).join());
        assertEquals(1, database.count("$calls"));
    }
}
