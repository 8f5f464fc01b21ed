package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.CallFailedException;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the store keeps of a failure, and what a retry asks again.
@Timeout(180)
class StoredFailuresTest extends WithWorkers {
    static final class Declined extends Exception {
        private static final long serialVersionUID = 1;
        final String card;

        Declined(String card) {
            super("declined");
            this.card = card;
        }
    }

    private void repair(String id) throws InterruptedException {
        scripts.define(id, () -> "mended");
        durable.operator().retry(id);
        join(id);
    }

    @Test
    void onlyAForcedRetryAsksAgainForTheReportedFailuresThatHaveEscaped() throws Exception {
        start();
        List<String> calls = List.of("handled", "export", "beside");
        calls.forEach(this::failAlways);
        Submitted<String> closing = submitParent("closing", () -> {
            Durable own = Durable.current();
            boolean failed = own.submit("handled", once("handled")).outcome() instanceof Outcome.Failed;
            Submitted<String> export = own.submit("export", once("export"));
            Outcome<String> beside = own.submit("beside", once("beside")).outcome();
            try {
                return failed + " " + export.join() + " " + beside.orThrow();
            } catch (CallFailedException e) {
                step("tell");
                throw e;
            }
        });
        closing.outcome();
        for (String each : calls) {
            repair(each);
        }

        closing.retry();
        assertHas(failureOf("closing").message(), "export is broken");
        durable.operator().forceRetry("closing");
        assertEquals("true mended mended", closing.join());
    }

    @Test
    void aForcedRetryKeepsAFailureThatWasHandled() throws Exception {
        start();
        failAlways("courier");
        submitParent("order", () -> {
                    boolean failed =
                            Durable.current().submit("courier", once("courier")).outcome() instanceof Outcome.Failed;
                    throw new IOException(step(failed ? "post" : "pack"));
                })
                .outcome();
        repair("courier");

        durable.operator().forceRetry("order");

        assertHas(failureOf("order").message(), "post done");
    }

    @Test
    void aRetryRunsTheStepWhoseOwnExceptionHasEscaped() throws Exception {
        start();
        failAlways("charge");
        Submitted<String> sale = submitParent(
                "sale",
                () -> Durable.current().step("charge", once("charge")).joinRethrowing(IllegalStateException.class));
        sale.outcome();
        scripts.define("charge", () -> "charged");

        sale.retry();

        assertEquals("charged", sale.join());
    }

    @Test
    void anAnswerBeforeAWaitForACallHoldsForItsAttemptOnly() throws Exception {
        start();
        Submitted<String> parent = submitParent("parent", () -> {
            Durable own = Durable.current();
            Submitted<String> late = own.step("late", once("late"), Start.after(ofDays(1)));
            Optional<Submitted<String>> other = own.find("other", String.class);
            return late.join() + ", " + other.orElseThrow().join();
        });
        awaitRest("parent", "late'");
        durable.submit("other", once("other"));
        advance(ofDays(1));
        assertHas(failureOf("parent").message(), "NoSuchElementException");

        parent.retry();

        assertEquals("late done, other done", parent.join());
    }

    @Test
    void theFieldsOfAnExceptionAreStoredWithAWarning() throws Exception {
        try (Warnings log = new Warnings()) {
            start();
            Submitted<String> charge = submitParent("charge", () -> {
                throw new Declined("4000-0002");
            });

            assertEquals("4000-0002", assertThrows(Declined.class, () -> charge.joinRethrowing(Declined.class)).card);
            log.await("HYP-DUR-027 the fields of " + Declined.class.getName());
            assertFalse(log.text().contains("4000-0002"));
        }
    }

    @Test
    void theFieldsOfExceptionsCanBeKeptOutOfTheStore() throws Exception {
        settings = given -> given.storeExceptionFields(false);
        start();
        scripts.define("charge", () -> {
            Declined thrown = new Declined("4000-0001");
            thrown.initCause(new Declined("4000-0002"));
            thrown.addSuppressed(new Declined("4000-0003"));
            throw thrown;
        });
        durable.submit("failed", once("charge")).outcome();
        durable.submit("retried", repeatable("charge").retrying(new RetryPolicy(2, FOR_EVER, FOR_EVER)));
        Await.until(() -> describe("retried").status().attempt() == 2);

        for (String table : List.of("$outcomes", "$queue")) {
            String stored = database.sql("SELECT failure FROM " + table).getFirst();
            assertHas(stored, "declined");
            assertFalse(stored.contains("4000-"), stored);
        }
    }
}
