package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What must not undo a saga, and what waits until it is undone. The model test covers the order across levels.
@Timeout(180)
class SagasTest extends WithWorkers {
    private static String packing() throws InterruptedException {
        return Durable.current()
                .await("packed", Boolean.class, FOR_EVER)
                .orElseThrow()
                .toString();
    }

    /// Returns the id of the call that waits for the signal.
    private String sell(boolean isNested) {
        start();
        scripts.define("packing", SagasTest::packing);
        submitParent("sale", () -> {
            durable.compensate("refund", once("refund"));
            return isNested ? durable.step("packing", repeatable("packing")).join() : packing();
        });
        awaitRest("sale", "pack");
        String id = isNested ? describe("sale").steps().getFirst().status().id() : "sale";
        awaitRest(id, "'packed'");
        return id;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnreadableSignalBlocksUntilItIsReplaced(boolean isNested) throws Exception {
        String id = sell(isNested);
        durable.signal(id, "packed", "yes");
        awaitReason(id, "HYP-DUR-021 the signal 'packed' is no java.lang.Boolean");
        deploy();
        assertTrue(durable.signal(id, "packed", true));
        assertEquals("true", join("sale"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErrorBlocksUntilTheCodeIsMended(boolean isNested) throws Exception {
        String id = sell(isNested);
        String script = isNested ? "packing" : "sale";
        scripts.define(script, () -> {
            throw new NoClassDefFoundError("shop/Tax");
        });
        deploy();
        durable.signal(id, "packed", true);
        awaitReason(id, "HYP-DUR-021 it has thrown java.lang.NoClassDefFoundError: shop/Tax");
        scripts.define(script, SagasTest::packing);
        deploy();
        assertEquals("true", join("sale"));
    }

    @Test
    void aSagaMayStillHandleAnUnreadableSignal() throws Exception {
        start();
        submitParent("sale", () -> {
            durable.compensate("refund", once("refund"));
            try {
                return packing();
            } catch (DurableException e) {
                step("complain");
                throw e;
            }
        });
        durable.signal("sale", "packed", "yes");
        awaitStarts("refund", 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKeyIsHeldWhileACompensationIsADeadLetter(boolean isStep) throws Exception {
        start();
        durable.limit("tenant", Limit.running(1));
        Start keyed = Start.NOW.limitedBy("tenant", "acme");
        failAlways("drop");
        scripts.define("saga", () -> {
            durable.compensate("drop", once("drop"));
            return step("create") + signal("end");
        });
        scripts.define(
                "outer", () -> durable.step("saga", repeatable("saga"), keyed).join());
        durable.submit("first", repeatable(isStep ? "outer" : "saga"), isStep ? Start.NOW : keyed);
        awaitStarts("create", 1);
        durable.submit("second", once("second"), keyed);
        durable.cancel("first");
        CallStatus drop = Await.value(
                        () -> durable.operator()
                                .list(CallQuery.ALL.in(CallState.FAILED))
                                .calls(),
                        all -> !all.isEmpty())
                .getFirst();
        awaitState("first", CallState.CANCELLED);
        passTurn();
        advance(ofDays(8));
        Await.until(() -> database.count("$calls WHERE function_name = 'test.fill'") == 0);

        assertHas(
                describe("second").status().reason(), "'" + drop.parent().orElseThrow() + "' until its compensations");
        assertHas(describe(drop.parent().orElseThrow()).status().reason(), drop.id() + "', which has failed");
        assertFalse(durable.cancel("first"));
        assertEquals(0, scripts.starts("second"));
        scripts.define("drop", () -> "");
        durable.operator().retry(drop.id());
        assertEquals("second done", join("second"));
    }

    @Test
    void aSagaWhoseCompensationsAreWithdrawnCanBeRetried() throws Exception {
        start();
        failAlways("mail");
        Submitted<String> sale = submitParent("sale", () -> {
            durable.compensate("refund", once("refund"));
            step("ship");
            durable.withdrawCompensation("refund");
            return step("mail");
        });
        sale.outcome();
        scripts.define("mail", () -> "sent");
        sale.retry();
        sale.join();
        assertEquals(
                List.of("step ship succeeded", "compensation refund withdrawn", "step mail succeeded"),
                timeline("sale"));
    }

    @Test
    void aChangeInATransactionDoesNotFailBecauseOthersWrite() throws Exception {
        start();
        submitParent("open", () -> signal("end"));
        var others = CompletableFuture.runAsync(() -> {
            for (int each = 0; each < 100; each++) {
                durable.submit("other " + each, once("other"));
            }
        });
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            for (int each = 0; each < 100; each++) {
                assertTrue(durable.in(connection).signal("open", "note " + each, "!"));
                connection.commit();
            }
        }
        others.join();
    }

    @Test
    void anAnswerOutlastsATransactionThatRollsBack() throws Exception {
        start();
        submitParent("parcel", () -> {
            boolean isKnown = durable.find("quote", String.class).isPresent();
            try (Connection connection = database.source().getConnection()) {
                connection.setAutoCommit(false);
                durable.in(connection).submit("audit", once("audit"));
                if (!database.isSqlite()) {
                    durable.step("within", once("within"));
                }
                connection.rollback();
            }
            return step(isKnown ? "post" : "courier") + signal("end");
        });
        awaitRest("parcel", "'end'");
        durable.submit("quote", once("quote"));
        deploy();
        durable.signal("parcel", "end", "!");
        assertEquals("courier done!", join("parcel"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompensationMayWaitForACallWithTheKeyOfItsSaga(boolean asStep) throws Exception {
        start();
        durable.limit("tenant", Limit.running(1));
        Start keyed = Start.NOW.limitedBy("tenant", "acme");
        scripts.define(
                "undo",
                () -> (asStep ? durable.step("drop", once("drop"), keyed) : durable.submit("drop", once("drop"), keyed))
                        .join());
        scripts.define("saga", () -> {
            durable.compensate("undo", asStep ? repeatable("undo") : once("undo"));
            return signal("end");
        });
        scripts.define("second", () -> "drops: " + scripts.starts("drop"));
        durable.submit("saga", repeatable("saga"), keyed);
        durable.submit("second", once("second"), keyed);
        awaitRest("saga", "'end'");
        durable.cancel("saga");
        assertEquals("drops: 1", join("second"));
    }
}
