package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.Claims;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Reports;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.durable.internal.store.Waits;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What both databases must do. It drives the store without workers, so every order of events is fixed.
@Timeout(180)
abstract class DurableStoreContract {
    private static final CallKind KIND = new CallKind(7, "f", 0, "", "");
    private static final CheckedBytes BYTES = CheckedBytes.of(ByteBuffer.wrap(new byte[] {1, 2, 3}));
    private static final Failure BROKEN = new Failure.Incompatible("HYP-TEST-001", "broken", true);

    TestDatabase database;
    DurableStore store;
    private long lease;

    abstract TestDatabase newDatabase() throws Exception;

    @BeforeEach
    void open() throws Exception {
        database = newDatabase();
        store = database.open();
        lease = takeLease();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private long takeLease() {
        return store.leases().take("node", ofHours(1), new long[] {KIND.functionId()});
    }

    static NewCall call(String id, Start start) {
        return new NewCall(
                id,
                new EncodedCall(KIND, "{}", BYTES),
                Timing.of(start),
                NewCall.laneOf(start),
                new Origin("origin", List.of("hypha:local"), Optional.empty()));
    }

    long submit(String id) {
        return submit(id, Start.NOW);
    }

    private long submit(String id, Start start) {
        return store.submissions().submit(call(id, start)).seq();
    }

    List<Claim> claim(int most) {
        return store.claims().claim(new Claims.Claimant(lease, "node", "f", true), KIND.queue(), 0, most);
    }

    private List<Claim> admitAndClaim() {
        var _ = store.limits().admit();
        return claim(100);
    }

    static List<String> ids(List<Claim> claims) {
        return claims.stream().map(Claim::id).toList();
    }

    private boolean report(Report report) {
        return store.reports().record(List.of(report)).accepted().contains(report.run());
    }

    private boolean succeed(Claim claim) {
        return report(new Report.Succeeded(claim.run(), BYTES));
    }

    private CallRow row(String id) {
        return store.queries().row(id).orElseThrow();
    }

    private void crash() throws SQLException {
        database.sql("UPDATE $leases SET expires = 0");
        assertEquals(List.of("node"), store.upkeep().endExpiredLeases());
        assertFalse(store.leases().renew(lease, ofHours(1)));
        var _ = store.upkeep().recover();
        assertEquals(List.of(), claim(1), "a lost lease claims nothing");
        lease = takeLease();
    }

    @Test
    void aStrayOutcomeDoesNotHoldUpTheResultsOfItsBatch() throws SQLException {
        long damaged = submit("a");
        submit("b");
        List<Claim> claimed = claim(2);
        database.sql(
                "INSERT INTO $outcomes (seq, ended, attempt, step, state) VALUES (" + damaged + ", 0, 1, 0, 'FAILED')");

        var _ = store.reports()
                .record(claimed.stream()
                        .<Report>map(each -> new Report.Succeeded(each.run(), BYTES))
                        .toList());

        assertEquals(List.of("FAILED", "SUCCEEDED"), database.sql("SELECT state FROM $outcomes ORDER BY seq"));
        assertEquals(0, database.count("$queue"));
    }

    @Test
    void dueCallsAreClaimedInOrderAndEndOnce() {
        long first = submit("a");
        submit("later", Start.after(ofDays(1)));
        submit("b");
        submit("c");
        assertEquals(Set.of(KIND.queue()), store.claims().look(lease).queues().keySet());
        assertEquals(Optional.of(KIND), store.claims().kindOf(KIND.queue()));

        List<Claim> claimed = claim(2);
        assertEquals(List.of("a", "b"), ids(claimed));
        assertEquals(new EncodedCall(KIND, "{}", BYTES), claimed.getFirst().call());
        assertEquals(List.of("c"), ids(claim(9)));
        assertEquals(3, store.claims().owned(lease).size());
        assertTrue(succeed(claimed.getFirst()));
        assertFalse(succeed(claimed.getFirst()));
        assertFalse(report(new Report.Failed(claimed.getFirst().run(), BROKEN, OptionalLong.empty())));
        assertEquals(
                Optional.of(BYTES),
                store.queries().ending(first, "a").orElseThrow().ending().result());
        assertEquals(first, submit("a"));

        store.advanceClock(ofDays(1));
        assertTrue(store.orders().pause("f"));
        assertEquals(List.of(), claim(9));
        assertTrue(store.orders().resume("f"));
        assertEquals(List.of("later"), ids(claim(9)));
        assertEquals(3, store.queries().counts().get(CallState.RUNNING));
        assertEquals(
                3,
                store.queries()
                        .list(CallQuery.ALL.in(CallState.RUNNING), Long.MAX_VALUE, 9)
                        .size());
    }

    @Test
    void eachIdRunsOnceHoweverManySubmitAndClaimAtOnce() throws Exception {
        List<String> runs = new CopyOnWriteArrayList<>();
        Callable<Void> party = () -> {
            for (int i = 0; i < 15; i++) {
                submit("id" + i);
                for (Claim each : claim(2)) {
                    runs.add(each.id());
                    assertTrue(succeed(each));
                }
            }
            return null;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (Future<Void> each : threads.invokeAll(Collections.nCopies(8, party))) {
                each.get();
            }
        }
        runs.addAll(ids(claim(100)));
        assertEquals(15, Set.copyOf(runs).size());
        assertEquals(15, runs.size());
    }

    @Test
    void aRunThatWasTakenOverWritesNothing() throws Exception {
        submit("a");
        Claim old = claim(1).getFirst();
        store.reports().note(List.of(new Reports.Note(old.run(), Optional.empty(), Optional.of(BYTES))));
        crash();
        Claim current = claim(1).getFirst();
        assertEquals(Optional.of(BYTES), current.checkpoint());
        assertTrue(current.run().token() > old.run().token());

        assertFalse(succeed(old));
        assertFalse(report(new Report.HandedBack(old.run(), true)));
        assertEquals(Optional.empty(), store.submissions().step(old.run(), call("step", Start.NOW)));
        assertEquals(
                Optional.empty(), store.waits().check(new Waits.Key(old.run(), Waits.Kind.SLEEP, "nap"), 1, List.of()));
        store.reports().note(List.of(new Reports.Note(old.run(), Optional.of("sleeps"), Optional.empty())));
        assertEquals(CallState.RUNNING, row("a").state());
        assertEquals(
                Set.of(current.run()),
                store.reports()
                        .record(List.of(
                                new Report.Succeeded(old.run(), BYTES), new Report.Succeeded(current.run(), BYTES)))
                        .accepted());
    }

    @Test
    void aCallThatHasNotBegunKeepsItsPlaceItsAttemptAndItsShareOfARate() throws Exception {
        store.limits().define("rate", new Limit(10, 3, ofHours(1)));
        for (String id : List.of("a", "b", "c", "d")) {
            submit(id, Start.NOW.limitedBy("rate", "key"));
        }
        List<Claim> first = admitAndClaim();
        submit("later");
        assertTrue(report(new Report.HandedBack(first.get(1).run(), false)));
        assertTrue(report(new Report.HandedBack(first.get(2).run(), false)));

        List<Claim> again = admitAndClaim();
        assertEquals(List.of("b", "c", "later"), ids(again));
        assertEquals(1, again.getFirst().attempt());
        assertEquals(3, database.count("$starts"));
    }

    @Test
    void crashesLeadToRunningAloneAndThenToPoisoned() throws Exception {
        long seq = submit("a");
        for (int crashes = 0; crashes < 2; crashes++) {
            assertEquals(1, claim(1).getFirst().attempt());
            crash();
        }
        assertEquals(List.of(), claim(1));
        assertEquals(Map.of(seq, KIND.queue()), store.claims().look(lease).suspects());
        assertTrue(store.claims().reserve(lease, seq));
        assertFalse(store.claims().reserve(lease + 1, seq));
        crash(); // a reservation is no run
        assertTrue(store.claims().reserve(lease, seq));
        assertEquals(
                1,
                store.claims()
                        .claimReserved(new Claims.Claimant(lease, "node", "f", true), seq)
                        .size());
        crash();
        assertInstanceOf(
                Failure.Poisoned.class, StoredFailure.read(row("a").failure().orElseThrow()));
        assertEquals(1, store.queries().deadLetters());
    }

    @Test
    void anUnsafeCallIsLostOnlyIfItMayHaveStarted() throws Exception {
        submit("a");
        Claims.Claimant unsafe = new Claims.Claimant(lease, "node", "f", false);
        assertTrue(report(new Report.HandedBack(
                store.claims().claim(unsafe, KIND.queue(), 0, 1).getFirst().run(), false)));
        assertEquals(1, store.claims().claim(unsafe, KIND.queue(), 0, 1).size());
        crash();
        assertEquals(
                new Failure.Lost(new NodeId("node")),
                StoredFailure.read(row("a").failure().orElseThrow()));
    }

    @Test
    void aTransactionOfTheApplicationDecidesAndStaysUsable() throws Exception {
        submit("known");
        try (Connection connection = database.source().getConnection()) {
            connection.setAutoCommit(false);
            for (int i = 0; i < 4; i++) {
                assertTrue(DurableStore.joining(connection, store.id())
                        .submissions()
                        .submit(call("known", Start.NOW))
                        .earlier()
                        .isPresent());
                DurableStore.joining(connection, store.id()).submissions().submit(call("t" + i, Start.NOW));
                assertEquals(Optional.empty(), store.queries().row("t" + i));
                if (i % 2 == 0) {
                    connection.commit();
                } else {
                    connection.rollback();
                }
            }
            connection.setAutoCommit(true);
            DurableStore.joining(connection, store.id()).submissions().submit(call("auto", Start.NOW));
            Inbox joined = DurableStore.joining(connection, store.id()).inbox();
            assertTrue(joined.signal(joined.receiver("auto"), "go", "1", Optional.empty()));
        }
        assertEquals(List.of("known", "t0", "t2", "auto"), ids(claim(9)));
        assertEquals(1, store.claims().look(lease).notices().size());
    }

    @Test
    void tidyingKeepsTheNoticeOfUnreadMessagesUntilItIsChecked() {
        long seq = submit("a");
        assertTrue(store.inbox().send(store.inbox().receiver("a"), new Inbox.Sent("item", "1", "1")));
        assertTrue(store.orders().cancel(seq, false));
        store.upkeep().tidy();
        assertArrayEquals(new long[] {seq}, store.unreadMessages().endedWithNotices());
        store.unreadMessages().dropNotices(new long[] {seq});
        assertArrayEquals(new long[0], store.unreadMessages().endedWithNotices());
    }

    @Test
    void limitsHoldForEachKey() {
        store.limits().define("l", Limit.running(2).starts(3, ofHours(1)));
        for (int i = 0; i < 5; i++) {
            submit("a" + i, Start.NOW.limitedBy("l", "a"));
        }
        submit("b", Start.NOW.limitedBy("l", "b"));
        List<Claim> first = admitAndClaim();
        assertEquals(List.of("a0", "a1", "b"), ids(first));
        assertEquals(List.of(), admitAndClaim());
        first.forEach(this::succeed);
        List<Claim> third = admitAndClaim();
        assertEquals(List.of("a2"), ids(third));
        succeed(third.getFirst());
        assertEquals(List.of(), admitAndClaim());
        store.advanceClock(ofHours(1));
        store.upkeep().tidy();
        assertEquals(List.of("a3", "a4"), ids(admitAndClaim()));
    }

    @Test
    void anOrderedKeyIsHeldThroughRetriesAndByADeadLetter() {
        store.limits().define("l", Limit.running(1));
        long seq = submit("first", Start.NOW.limitedBy("l", "k"));
        submit("second", Start.NOW.limitedBy("l", "k"));
        report(new Report.Retried(
                admitAndClaim().getFirst().run(), BROKEN, ofHours(1).toMillis()));
        assertEquals(List.of(), admitAndClaim());
        store.advanceClock(ofHours(1));
        Claim again = admitAndClaim().getFirst();
        assertEquals(2, again.attempt());
        report(new Report.Failed(again.run(), BROKEN, OptionalLong.empty()));
        assertEquals(List.of(), admitAndClaim());
        assertEquals("first", store.queries().holder("l/k").orElseThrow().id());

        store.retries().retry(seq, "first", false);
        List<Claim> retried = admitAndClaim();
        assertEquals(List.of("first"), ids(retried));
        report(new Report.Failed(retried.getFirst().run(), BROKEN, OptionalLong.empty()));
        store.orders().delete(seq, "first");
        assertEquals(List.of("second"), ids(admitAndClaim()));
    }

    @Test
    void aSignalOrItsTimeoutIsFinal() {
        submit("a");
        RunId run = claim(1).getFirst().run();
        Waits waits = store.waits();
        Waits.Key answered = new Waits.Key(run, Waits.Kind.SIGNAL, "answered");
        Waits.Key silent = new Waits.Key(run, Waits.Kind.SIGNAL, "silent");
        long day = ofDays(1).toMillis();
        Waits.Wait open = waits.check(answered, day, List.of()).orElseThrow();
        assertEquals(open, waits.check(answered, 2 * day, List.of()).orElseThrow());
        assertFalse(waits.check(silent, day, List.of()).orElseThrow().over());
        assertTrue(store.inbox().signal(store.inbox().receiver("a"), "answered", "1", Optional.empty()));
        assertFalse(store.inbox().signal(store.inbox().receiver("a"), "answered", "2", Optional.empty()));

        store.advanceClock(ofDays(1));
        assertFalse(store.inbox().signal(store.inbox().receiver("a"), "silent", "1", Optional.empty()));
        assertTrue(waits.check(silent, day, List.of()).orElseThrow().over());
        assertEquals(
                Optional.of("1"),
                waits.check(answered, day, List.of()).orElseThrow().value());
        assertEquals(2, store.queries().waits(run.seq()).size());
    }

    @Test
    void stepsAreCancelledAndForgottenWithTheirParent() throws Exception {
        long seq = submit("parent");
        RunId parent = claim(1).getFirst().run();
        store.submissions().step(parent, call("running", Start.NOW));
        RunId running = claim(1).getFirst().run();
        store.submissions().step(running, call("nested", Start.NOW));
        submit("expires", Start.after(ofDays(1)).notAfter(ofDays(1)));

        assertTrue(store.orders().cancel(seq, false));
        assertEquals(Optional.empty(), store.submissions().step(parent, call("refused", Start.NOW)));
        assertEquals(CallState.CANCELLED, row("nested").state());
        assertEquals(2, store.claims().takeNotices(store.claims().look(lease).notices()).length);
        crash();
        assertEquals(CallState.CANCELLED, row("running").state());

        store.advanceClock(ofDays(7));
        assertEquals(List.of(), claim(1));
        assertEquals(1, store.upkeep().expire());
        assertEquals(1, store.upkeep().forget(ofDays(7)));
        assertEquals(List.of("expires"), database.sql("SELECT id FROM $calls"));
    }

    @Test
    void aScheduleRunsOnceADayThroughBothChangesOfTheClocksAndOnceAfterDaysOff() {
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        ZoneOffsetTransition change =
                berlin.getRules().nextTransition(Instant.now().plus(ofDays(9)));
        for (int changes = 0; changes < 2; changes++) {
            Instant begin = change.getDateTimeBefore()
                    .minusDays(2)
                    .withHour(12)
                    .atZone(berlin)
                    .toInstant();
            store.advanceClock(Duration.between(store.advanceClock(Duration.ZERO), begin));
            store.schedules()
                    .define(
                            "nightly",
                            Cron.of("30 2 * * *", berlin),
                            call("", Start.NOW).call(),
                            List.of());
            List<String> times = new ArrayList<>();
            for (int hours : List.of(13, 2, 22, 1, 1, 1, 24, 72)) {
                store.advanceClock(ofHours(hours));
                store.schedules().fire(damage -> {
                    throw damage;
                });
                for (Claim each : claim(9)) {
                    ZonedDateTime due = Instant.ofEpochMilli(each.due()).atZone(berlin);
                    times.add(ChronoUnit.DAYS.between(change.getDateTimeBefore().toLocalDate(), due) + " "
                            + due.toLocalTime());
                    succeed(each);
                }
            }
            assertEquals(List.of("-1 02:30", change.isGap() ? "0 03:00" : "0 02:30", "1 02:30", "4 02:30"), times);
            store.schedules().remove("nightly");
            change = berlin.getRules().nextTransition(change.getInstant());
        }
    }

    @Test
    void processesThatStartTogetherCreateOneStore() throws Exception {
        TestDatabase empty = newDatabase();
        Callable<String> opening = () -> {
            try (DurableStore opened = empty.open()) {
                return opened.id();
            }
        };
        Set<String> ids = new HashSet<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
            for (Future<String> each : threads.invokeAll(Collections.nCopies(3, opening))) {
                ids.add(each.get());
            }
        }
        assertEquals(1, ids.size());
        assertNotEquals(Set.of(store.id()), ids);

        empty.sql("UPDATE $meta SET version = 2");
        WithWorkers.assertRefused("HYP-DUR-010", empty::open);
    }
}
