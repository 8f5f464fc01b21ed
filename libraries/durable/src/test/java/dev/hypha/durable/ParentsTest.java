package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.Outcome;
import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Steps, sleeps and signals.
@Timeout(180)
class ParentsTest extends WithWorkers {
    record Approval(String by, Instant at) {}

    /// Parked parents start more often, but their steps do not.
    private void assertStarts(String... expected) {
        Predicate<String> counts =
                name -> waitingBytes > 0 || !List.of("parent", "middle").contains(name);
        assertEquals(
                Stream.of(expected).filter(counts).toList(),
                scripts.starts().stream().filter(counts).toList());
    }

    @Test
    void stepsMatchByNameAfterTheCodeHasChanged() throws Exception {
        start();
        scripts.define("parent", () -> {
            step("a");
            step("b");
            Thread.sleep(FOR_EVER);
            return "";
        });
        durable.submit("id", repeatable("parent"));
        Await.until(() -> database.count("$outcomes") == 2);
        scripts.define("parent", () -> step("new") + ", " + step("b") + ", " + step("a"));
        crashAndRestart();

        assertEquals("new done, b done, a done", join("id"));
        assertStarts("parent", "a", "b", "parent", "new");
        List<DurableOperator.Step> steps = describe("id").steps();
        assertEquals(
                List.of("a", "b", "new"),
                steps.stream().map(DurableOperator.Step::name).toList());
        assertEquals(Optional.of("id"), steps.getFirst().status().parent());
        assertRefused(
                "HYP-DUR-008",
                () -> durable.operator().delete(steps.getFirst().status().id()));
    }

    @Test
    void misusedStepsAreRefused() throws Exception {
        start();
        durable.limit("l", Limit.running(5));
        Start limited = Start.NOW.limitedBy("l", "k");
        scripts.define("twice", () -> step("a") + step("a"));
        scripts.define("unsafe", () -> step("a"));
        scripts.define("outer", () -> durable.step("inner", repeatable("inner")).join());
        scripts.define("inner", () -> durable.step("a", once("a"), limited).join());
        durable.submit("twice", repeatable("twice"));
        durable.submit("unsafe", once("unsafe"));
        durable.submit("key", repeatable("outer"), limited);

        assertHas(failureOf("twice").message(), "HYP-DUR-013");
        assertHas(failureOf("unsafe").message(), "HYP-DUR-012");
        assertHas(failureOf("key").message(), "HYP-DUR-014");
    }

    @Test
    void retryRunsOnlyTheStepWhoseFailureEscaped() throws Exception {
        start();
        failAlways("handled");
        failAlways("escapes");
        scripts.define("parent", () -> {
            step("paid");
            durable.step("handled", once("handled")).outcome();
            Submitted<String> later = durable.step("later", once("later"), Start.after(ofDays(1)));
            try {
                return step("escapes") + ", " + later.join();
            } catch (CallFailedException e) {
                throw new IOException("wrapped", e);
            }
        });
        Submitted<String> parent = durable.submit("id", repeatable("parent"));
        assertInstanceOf(Outcome.Failed.class, parent.outcome());
        assertEquals(CallState.CANCELLED, describe("id").steps().get(2).status().state());
        assertEquals(1, durable.operator().counts().calls().get(CallState.FAILED));

        scripts.define("escapes", () -> "mended");
        parent.retry();
        advance(ofDays(1));
        assertEquals("mended, later done", parent.join());
        assertEquals(
                List.of(1, 1, 2),
                Stream.of("paid", "handled", "escapes").map(scripts::starts).toList());
    }

    @Test
    void cancellingReachesAllStepsAcrossARestart() throws Exception {
        start();
        var _ = hold("leaf");
        scripts.define("middle", () -> durable.step("leaf", repeatable("leaf")).join());
        scripts.define("parent", () -> {
            durable.step("later", once("later"), Start.after(FOR_EVER));
            return durable.step("middle", repeatable("middle")).join();
        });
        durable.submit("id", repeatable("parent"));
        awaitStarts("leaf", 1);
        runtime.kill(runtime.self().id());
        start(0, _ -> {});
        assertTrue(durable.operator().cancel("id"));
        crashAndRestart();

        Await.until(() -> database.count("$outcomes WHERE state = 'CANCELLED'") == 4);
        assertStarts("parent", "middle", "leaf");
    }

    @Test
    void sleepersTakeNoSlotAndADrainHandsThemBackAtOnce() throws Exception {
        start(
                2,
                builder ->
                        builder.options(NodeOptions.DEFAULT.withConcurrency(2).withDrainTimeout(FOR_EVER)));
        scripts.define("sleeper", () -> {
            try {
                Durable.current().sleep("cooling-off", ofDays(14));
                return "rested";
            } catch (InterruptedException e) {
                return step("undo"); // must not become an outcome of the drain
            }
        });
        for (int i = 0; i < 10; i++) {
            durable.submit("s" + i, repeatable("sleeper"));
        }
        Await.until(() -> durable.operator().counts().calls().get(CallState.WAITING) == 10);
        assertHas(describe("s0").status().reason(), "it sleeps in 'cooling-off' until");
        assertEquals("other done", durable.submit("other", once("other")).join());
        advance(ofDays(13));
        runtime.close();

        start();
        for (int crashes = 0; crashes < 3; crashes++) {
            passTurn();
            assertEquals(10, scripts.starts("sleeper"));
            Await.until(() -> durable.operator().counts().calls().get(CallState.WAITING) == 10);
            crashAndRestart();
        }
        advance(ofDays(1));
        for (int i = 0; i < 10; i++) {
            assertEquals("rested", join("s" + i));
        }
        assertEquals(0, scripts.starts("undo"));
    }

    @Test
    void theFirstSignalCountsWheneverItComes() throws Exception {
        start();
        Approval ann = new Approval("ann", Instant.EPOCH);
        scripts.define(
                "parent",
                () -> Stream.of("before", "during", "late")
                        .map(name -> {
                            try {
                                return Durable.current().await(name, Approval.class, ofDays(2));
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        })
                        .map(value -> value.map(Approval::by).orElse("nobody"))
                        .collect(Collectors.joining(
                                " ",
                                "",
                                " "
                                        + Durable.current()
                                                .await("last", int.class, FOR_EVER)
                                                .orElseThrow())));
        durable.submit("id", repeatable("parent"), Start.after(ofHours(1)));
        assertTrue(durable.signal("id", "before", ann));
        assertTrue(durable.signal("id", "before", ann));
        assertFalse(durable.signal("id", "before", new Approval("eve", Instant.EPOCH)));
        assertTrue(durable.signal("id", "last", 7));
        advance(ofHours(1));

        awaitReason("id", "awaits the signal 'during'");
        crashAndRestart();
        assertTrue(durable.operator().signal("id", "during", "{\"by\": \"bob\"}"));
        awaitReason("id", "awaits the signal 'late'");
        advance(ofDays(2));
        assertFalse(durable.signal("id", "late", ann));
        assertEquals("ann bob nobody 7", join("id"));
        assertFalse(durable.signal("id", "after", ann));
        assertRefused("HYP-DUR-007", () -> durable.signal("unknown", "a", ann));
        assertRefused("HYP-DUR-015", () -> durable.operator().signal("id", "a", "{"));
    }

    @Test
    void aSignalOfTheWrongTypeCanBeReplaced() throws Exception {
        start();
        scripts.define(
                "parent",
                () -> "got " + durable.await("n", Integer.class, FOR_EVER).orElseThrow());
        Submitted<String> parent = durable.submit("id", repeatable("parent"));
        durable.signal("id", "n", "many");
        assertHas(failureOf("id").message(), "HYP-DUR-015");
        assertTrue(durable.signal("id", "n", 3));
        parent.retry();
        assertEquals("got 3", parent.join());
    }
}
