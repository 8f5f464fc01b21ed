package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Month;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A parent that runs again sees what it saw before.
@Timeout(180)
class ReplayTest extends WithWorkers {
    record Decision(boolean approved, Set<Month> months) {}

    record Approval(boolean approved, String approvedBy) {}

    @Test
    void handlesAndRequestsAnswerAsInTheFirstRun() throws Exception {
        start();
        CountDownLatch quote = hold("quote");
        List<String> seen = new CopyOnWriteArrayList<>();
        submitParent("parent", () -> {
            Durable own = Durable.current();
            Submitted<String> slow = own.step("quote", once("quote"));
            Submitted<String> late = own.step("late", once("late"), Start.after(FOR_EVER));
            seen.add(List.of(
                            slow.outcome(ofMillis(1)).isPresent(),
                            slow.status().state().hasEnded(),
                            late.cancel(),
                            late.cancel(),
                            own.find("other", String.class).isPresent(),
                            own.operator().paused())
                    .toString());
            return signal("go") + " " + slow.outcome(Duration.ZERO).isPresent();
        });
        awaitReason("parent", "'go'");
        quote.countDown();
        Await.until(() -> database.count("$outcomes") == 2);
        durable.submit("other", once("other")).join();
        durable.operator().pause("test.fill");
        deploy();
        durable.signal("parent", "go", "now");

        assertEquals("now true", join("parent"));
        assertEquals(Collections.nCopies(2, "[false, false, true, false, false, []]"), seen);
    }

    @Test
    void anAnswerOnWhichNothingWasBuiltIsAskedAnewByTheNextAttempt() throws Exception {
        start();
        Submitted<String> parent = submitParent(
                "parent",
                () -> step("first") + ", "
                        + Durable.current()
                                .find("other", String.class)
                                .orElseThrow()
                                .join());
        assertInstanceOf(Outcome.Failed.class, parent.outcome());
        durable.submit("other", once("other"));
        parent.retry();
        assertEquals("first done, other done", parent.join());
    }

    @Test
    void aSubmittedCallIsKnownToItsParentBeyondTheRetention() throws Exception {
        start();
        submitParent("parent", () -> {
            Submitted<String> voucher = Durable.current().submit("voucher", once("voucher"));
            return signal("go") + " " + voucher.join() + " " + voucher.status().state();
        });
        awaitReason("parent", "'go'");
        join("voucher");
        advance(ofDays(8));
        Await.until(() -> durable.find("voucher", String.class).isEmpty());
        deploy();
        durable.signal("parent", "go", "now");

        assertEquals("now voucher done SUCCEEDED", join("parent"));
        assertEquals(1, scripts.starts("voucher"));
        advance(ofDays(8));
        Await.until(() -> database.count("$calls") + database.count("$waits") == 0);
    }

    @Test
    void aMismatchWaitsForOtherCodeAndAnOverloadIsAccepted() throws Exception {
        start();
        AtomicReference<Call<String>> charge = new AtomicReference<>(once("charge"));
        submitParent("parent", () -> {
            try {
                return Durable.current().step("charge", charge.get()).join() + " " + signal("go");
            } catch (Exception e) {
                return Durable.current().submit("refund", once("refund")).id();
            }
        });
        awaitReason("parent", "'go'");
        charge.set(once("other amount"));
        deploy();
        durable.signal("parent", "go", "now");
        awaitReason(
                "parent",
                "HYP-DUR-021 the step 'charge' is stored as a call of test.once with other arguments ('name' differs)");

        charge.set(once("charge", 7));
        deploy();
        assertEquals("charge done now", join("parent"));
        assertEquals(
                List.of(1, 0),
                Stream.of("charge", "refund").map(scripts::starts).toList());
    }

    @Test
    void aSignalThatNewCodeCannotReadBlocks() throws Exception {
        start();
        submitParent("parent", () -> signal("first") + signal("go"));
        durable.signal("parent", "first", "text");
        awaitReason("parent", "'go'");
        scripts.define(
                "parent",
                () -> Durable.current().await("first", Integer.class, FOR_EVER).toString());
        deploy();
        durable.signal("parent", "go", "now");
        awaitReason("parent", "HYP-DUR-021 the signal 'first'");
        assertTrue(durable.cancel("parent"));
        awaitState("parent", CallState.CANCELLED);
    }

    @ParameterizedTest
    @CsvSource({"approved, true", "aproved, false"})
    void aStrictSignalThatIsMisspeltWaitsUntilItIsCorrectedOrConfirmed(String field, boolean read) throws Exception {
        settings = DurableOptions::strictSignals;
        start();
        submitParent(
                "parent",
                () -> Durable.current()
                        .await("go", Decision.class, FOR_EVER)
                        .orElseThrow()
                        .toString());
        String json = "{'%s': true, 'note': 1, 'months': ['MAY', 'APRIL', 'JUNE', 'MARCH']}".replace('\'', '"');
        durable.operator().signal("parent", "go", json.formatted("aproved"));
        awaitReason("parent", "'aproved' instead of 'approved'");
        assertTrue(durable.operator().signal("parent", "go", json.formatted(field)));
        assertEquals("Decision[approved=" + read + ", months=[MAY, APRIL, JUNE, MARCH]]", join("parent"));
    }

    @Test
    void aSignalOrMessageWithASimilarFieldCountsWithAWarning() throws Exception {
        try (Warnings log = new Warnings()) {
            start();
            submitParent(
                    "parent",
                    () -> Durable.current()
                                    .await("go", Approval.class, FOR_EVER)
                                    .orElseThrow() + " "
                            + Durable.current()
                                    .receive("next", "more", Approval.class, FOR_EVER)
                                    .orElseThrow()
                                    .approved());
            String json = "{\"approved\": true, \"approvedAt\": \"noon\"}";
            durable.operator().signal("parent", "go", json);
            durable.operator().send("parent", "more", "1", json);

            assertEquals("Approval[approved=true, approvedBy=null] true", join("parent"));
            log.await("the signal 'next', which has the field 'approvedAt' instead of 'approvedBy'");
        }
    }

    @Test
    void storedSetsKeepTheirOrderAndAreTheSameInAnyOrder() throws Exception {
        start();
        // A reader would make smaller tables, which have another order, as those of another process have.
        Set<Month> months = new HashSet<>(4_096);
        Map<Month, byte[]> codes = new HashMap<>(4_096);
        Stream.of(Month.values()).forEach(each -> {
            months.add(each);
            codes.put(each, new byte[] {1});
        });
        Set<String> depots =
                IntStream.range(0, 200).mapToObj(i -> "depot " + i).collect(Collectors.toUnmodifiableSet());
        Scripts.Stock read = durable.submit(
                        "id", ScriptsCalls.stock(new Scripts.Stock(depots, Collections.unmodifiableSet(months), codes)))
                .join();

        assertEquals(
                List.of(depots, months, codes.keySet()).toString(),
                List.of(read.depots(), read.months(), read.codes().keySet()).toString());
        assertThrows(UnsupportedOperationException.class, read.depots()::clear);
        durable.submit(
                "id",
                ScriptsCalls.stock(
                        new Scripts.Stock(new TreeSet<>(depots), new TreeSet<>(months), new TreeMap<>(codes))));
        codes.put(Month.MAY, new byte[] {2});
        assertRefused(
                "HYP-DUR-003",
                () -> durable.submit("id", ScriptsCalls.stock(new Scripts.Stock(depots, months, codes))));
    }

    @Test
    void aKeyIsTheSameInAllAttemptsAndNoOtherCallHasIt() throws Exception {
        start();
        List<String> keys = new CopyOnWriteArrayList<>();
        scripts.define("charge", () -> {
            keys.add(Durable.current().idempotencyKey());
            throw new IOException("declined");
        });
        for (int i = 0; i < 2; i++) {
            submitParent(
                            "parent",
                            () -> Durable.current()
                                    .step("charge", repeatable("charge").retrying(RetryPolicy.upTo(2)))
                                    .join())
                    .outcome();
            durable.operator().delete("parent");
        }
        assertEquals(List.of(0, 0, 2, 2), keys.stream().map(keys::indexOf).toList());
    }
}
