package dev.hypha.testkit.coordination;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.CoordinationException.Kind;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Topic;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.coordination.Topology;
import dev.hypha.coordination.ValueType;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.WriteId;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/// What [Coordination] does with every engine. The test of an engine extends this class. All tests may share one
/// cluster, because each uses a space of its own.
@Timeout(120)
public abstract class CoordinationContract {
    private static final Duration LONG = Duration.ofMinutes(1);

    private String space = "";
    private String lock = "";

    record Order(String article, Optional<Instant> due, BigDecimal price) {}

    record Article(String article) {}

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    /// For subclasses.
    protected CoordinationContract() {}

    /// One node of the cluster under test.
    ///
    /// @return a node that keeps state
    protected abstract Coordination here();

    /// Another node of the same cluster.
    ///
    /// @return a node or client that keeps no state
    protected abstract Coordination there();

    /// How many members acknowledge a proposal at least.
    ///
    /// @param replicas the number of replicas of the group
    /// @return a majority, unless the engine keeps its log elsewhere
    protected int votesNeeded(int replicas) {
        return replicas / 2 + 1;
    }

    @BeforeEach
    void chooseSpace() {
        space = "s" + UUID.randomUUID();
        lock = space + "/lock";
    }

    private Registers<Long> numbers(Coordination node) {
        return node.registers(space, Long.class);
    }

    private static void assertFails(Kind kind, Executable action) {
        assertEquals(kind, assertThrows(CoordinationException.class, action).kind());
    }

    private List<LockInfo> ownLocks() throws InterruptedException {
        return here().locks().stream()
                .filter(each -> each.name().startsWith(space))
                .toList();
    }

    private void awaitWaiters(int count) throws Exception {
        await(
                this::ownLocks,
                locks -> !locks.isEmpty() && locks.getFirst().waiters().size() == count);
    }

    private FutureTask<Hold> waitFor(Coordination node) {
        FutureTask<Hold> waiter = new FutureTask<>(() -> node.lock(lock, LONG, LONG));
        Thread.startVirtualThread(waiter);
        return waiter;
    }

    @Test
    void valuesArriveEqualAndOlderTypesReadThem() throws Exception {
        Order order = new Order("Äpfel \"🍎\" \ud83c \n", Optional.of(Instant.EPOCH), new BigDecimal("1.10"));
        Versioned<Order> written = here().registers(space, Order.class).put("schlüssel 🔑", order);
        for (Reads reads : Reads.values()) {
            assertEquals(
                    Optional.of(written), there().registers(space, Order.class).get("schlüssel 🔑", reads));
        }
        assertEquals(
                order.article(),
                there().registers(space, Article.class)
                        .get("schlüssel 🔑")
                        .orElseThrow()
                        .value()
                        .article());
        assertFails(Kind.BAD_VALUE, () -> numbers(there()).get("schlüssel 🔑"));
        assertEquals(
                Optional.empty(), there().registers(space + "x", Order.class).get("schlüssel 🔑"));
    }

    @Test
    void sealedAndGenericValuesArriveEqual() throws Exception {
        ValueType<Map<Long, Payment>> type = new ValueType<>() {};
        Versioned<Map<Long, Payment>> written = here().registers(space, type).put("a", Map.of(1L, new Card("17")));
        assertEquals(Optional.of(written), there().registers(space, type).get("a"));
    }

    @Test
    void aValueThatOnlyAnotherTypeReadsIsStored() throws Exception {
        here().registers(space, Object.class).put("a", 1L);
        assertEquals(1L, numbers(there()).get("a").orElseThrow().value());
        assertFails(Kind.BAD_VALUE, () -> here().registers(space, Object.class).put("a", new Object()));
    }

    @Test
    void updateWithAnOlderTypeKeepsTheNewerFields() throws Exception {
        Registers<Order> orders = here().registers(space, Order.class);
        orders.put("a", new Order("tea", Optional.empty(), BigDecimal.TEN));
        there().registers(space, Article.class).update("a", _ -> new Article("coffee"));
        assertEquals(
                new Order("coffee", Optional.empty(), BigDecimal.TEN),
                orders.get("a").orElseThrow().value());
    }

    @Test
    void watchNamesValuesOfAnotherTypeAndGoesOn() throws Exception {
        Registers<String> texts = here().registers(space, String.class);
        texts.put("pears", "twelve");
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (Subscription _ = numbers(there()).watch("", 0, seen::add, bad -> seen.add(bad.key() + bad.json()))) {
            assertEquals(
                    Map.of(), assertInstanceOf(Change.Reset.class, seen.take()).all());
            texts.put("plums", "few");
            long revision = numbers(here()).put("apples", 2L).revision();
            assertEquals(
                    List.of("pears\"twelve\"", "plums\"few\"", new Change.Put<>("apples", 2L, revision)),
                    List.of(seen.take(), seen.take(), seen.take()));
        }
    }

    @Test
    void writeWithAnIdTakesEffectOnceAndItsOutcomeIsFinal() throws Exception {
        List<Write> writes = List.of(numbers(there()).putting("a", 1L, Condition.always()));
        WriteId made = WriteId.create();
        long revision = there().commit(made, writes);
        Versioned<Long> later = numbers(here()).put("a", 2L);
        assertEquals(revision, here().commit(made, writes));
        assertEquals(OptionalLong.of(revision), here().outcome(space, made));

        WriteId late = WriteId.create();
        assertEquals(OptionalLong.empty(), here().outcome(space, late));
        assertFails(Kind.CONFLICT, () -> there().commit(late, writes));
        assertEquals(Optional.of(later), numbers(there()).get("a"));
        assertThrows(IllegalArgumentException.class, () -> here().outcome(space, new WriteId(Instant.EPOCH, 1)));
    }

    @Test
    void registersEndWithTheirTtlOrTheirOwner() throws Exception {
        Registers<Long> numbers = numbers(there());
        Hold owner = there().lock(lock, LONG, LONG);
        numbers.putWhile("owned", 1L, owner, Condition.absent());
        long written = numbers.putFor("brief", 1L, Duration.ofMillis(500), Condition.absent())
                .revision();
        BlockingQueue<Change<Long>> seen = new LinkedBlockingQueue<>();
        try (Subscription _ = numbers.watch("", written, seen::add)) {
            assertEquals(
                    "brief", assertInstanceOf(Change.Deleted.class, seen.take()).key());
            owner.close();
            assertEquals(
                    "owned", assertInstanceOf(Change.Deleted.class, seen.take()).key());
        }
        assertFails(Kind.NOT_HELD, () -> numbers.putWhile("owned", 1L, owner, Condition.always()));
    }

    @Test
    void deletingAPrefixMakesRoomInTheSpace() throws Exception {
        Registers<Long> numbers = numbers(there());
        for (String key : List.of("a/1", "a/2", "ab")) {
            numbers.put(key, 1L);
        }
        assertEquals(2, numbers.deleteAll("a/"));
        assertEquals(Set.of("ab"), numbers.list("").all().keySet());
        assertEquals(
                List.of(List.of(1L, 103L, 48L << 20)),
                there().spaces().stream()
                        .filter(each -> each.space().equals(space))
                        .map(each -> List.of((long) each.registers(), each.bytes(), each.limit()))
                        .toList());
    }

    @Test
    void forcedReleasePassesTheLockOnAndHitsNoLaterHolder() throws Exception {
        Hold hung = here().lock(lock, LONG, LONG);
        FutureTask<Hold> next = waitFor(there());
        awaitWaiters(1);
        assertTrue(there().forceRelease(lock, hung.token()));
        try (Hold successor = next.get()) {
            assertFalse(there().forceRelease(lock, hung.token()));
            assertEquals(successor.token(), here().lockInfo(lock).orElseThrow().token());
            assertFails(Kind.NOT_HELD, () -> numbers(here()).put("a", 1L, hung.condition()));
            assertFails(Kind.NOT_HELD, () -> hung.renew(LONG));
            assertFalse(hung.valid());
        }
        assertEquals(Optional.empty(), there().lockInfo(lock));
    }

    @Test
    void holderRenewsWithAnotherTtl() throws Exception {
        try (Hold hold = there().lock(lock, LONG, LONG)) {
            hold.renew(Duration.ofDays(1));
            assertTrue(here().lockInfo(lock).orElseThrow().holder().remaining().toHours() > 1);
            hold.renew(Duration.ofHours(1));
            assertTrue(here().lockInfo(lock).orElseThrow().holder().remaining().toHours() <= 1);
            assertTrue(hold.valid());
        }
    }

    @Test
    void conditionsDecideWritesAndDeletions() throws Exception {
        Registers<Long> numbers = numbers(there());
        Versioned<Long> first = numbers.put("a", 1L, Condition.absent());
        assertFails(Kind.CONFLICT, () -> numbers.put("a", 2L, Condition.absent()));
        Versioned<Long> second = numbers.put("a", 1L, first.unchanged());
        assertFails(Kind.CONFLICT, () -> numbers.delete("a", first.unchanged()));
        numbers.delete("a", second.unchanged());
        assertFails(Kind.CONFLICT, () -> numbers.put("a", 3L, second.unchanged()));
        assertEquals(Optional.empty(), numbers.get("a"));
    }

    @Test
    void commitWritesAllOrNothing() throws Exception {
        Registers<Long> numbers = numbers(there());
        Versioned<Long> b = numbers.put("b", 1L);
        Write a = numbers.putting("a", 1L, Condition.absent());
        assertFails(Kind.CONFLICT, () -> there().commit(List.of(a, numbers.putting("b", 2L, Condition.absent()))));
        assertEquals(Map.of("b", b), numbers.list("").all());
        long last = there().commit(List.of(a, numbers.deleting("b", b.unchanged())));
        assertEquals(
                Map.of("a", new Versioned<>(1L, last - 1)), numbers.list("").all());
    }

    @Test
    void largestValueFitsAndLargerOneIsRefused() throws Exception {
        Registers<String> texts = there().registers(space, String.class);
        String largest = "x".repeat(256 * 1024 - 2);
        for (int i = 0; i < 4; i++) {
            texts.put("€".repeat(1023) + i, largest);
        }
        assertEquals(
                Collections.nCopies(4, largest),
                texts.list("€").all().values().stream().map(Versioned::value).toList());
        assertFails(Kind.TOO_LARGE, () -> texts.put("key", largest + "x"));
    }

    @Test
    void wrongNamesAreRefused() {
        Stream.<Executable>of(
                        () -> there().registers("two words", Long.class),
                        () -> numbers(there()).put("", 1L),
                        () -> numbers(there()).put("half \ud83c", 1L),
                        () -> numbers(there()).put("a", 1L, new Condition.Held("elsewhere/lock", 1)),
                        () -> there().tryLock("/lock", LONG),
                        () -> there().stand(lock, Duration.ZERO, _ -> {}))
                .forEach(each -> assertThrows(IllegalArgumentException.class, each));
    }

    @Test
    void concurrentOperationsAreLinearizable() throws Exception {
        RegisterLoad load = new RegisterLoad(
                Stream.of(here(), here(), there(), there()).map(this::numbers).toList(), Reads.LINEARIZABLE, 1);
        await(() -> load.operations() > 400);
        assertEquals(List.of(), load.stopAndCheck());
    }

    @Test
    void concurrentUpdatesAllCount() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(Collections.nCopies(
                    20, () -> numbers(there().within(LONG)).update("n", n -> n.orElse(0L) + 1)));
        }
        assertEquals(20, numbers(here()).get("n").orElseThrow().value());
    }

    @Test
    void watchReportsItsPrefixInOrderAndResumes() throws Exception {
        Registers<Long> numbers = numbers(here());
        Versioned<Long> first = numbers.put("in/a", 1L);
        BlockingQueue<Change<Long>> seen = new LinkedBlockingQueue<>();
        Change<Long> last;
        try (Subscription _ = numbers(there()).watch("in/", 0, seen::add)) {
            assertEquals(
                    Map.of("in/a", first),
                    assertInstanceOf(Change.Reset.class, seen.take()).all());
            numbers.put("out", 2L);
            last = new Change.Put<>("in/b", 3L, numbers.put("in/b", 3L).revision());
            assertEquals(last, seen.take());
        }
        long deleted = here().commit(List.of(numbers.deleting("in/a", Condition.always())));
        try (Subscription _ = numbers(there()).watch("in/", last.revision(), seen::add)) {
            assertEquals(new Change.Deleted<>("in/a", deleted), seen.take());
        }
    }

    @Test
    void waitersGetTheLockInOrderWithGrowingTokens() throws Exception {
        Hold first = here().lock(lock, LONG, LONG);
        assertEquals(Optional.empty(), here().tryLock(lock, LONG));
        FutureTask<Hold> second = waitFor(there());
        awaitWaiters(1);
        FutureTask<Hold> third = waitFor(here());
        awaitWaiters(2);
        first.close();
        assertTrue(second.get().token() > first.token());
        assertFalse(first.valid() || third.isDone());
        assertFails(
                Kind.NOT_HELD,
                () -> numbers(here()).put("a", 1L, Condition.absent().and(first.condition())));
        numbers(here()).put("a", 2L, Condition.absent().and(second.get().condition()));
        second.get().close(); // not the thread that took it
        assertTrue(third.get().token() > second.get().token());
        third.get().close();
        assertEquals(List.of(), ownLocks());
    }

    @Test
    void waiterThatGivesUpLeavesTheQueue() throws Exception {
        try (Hold _ = here().lock(lock, LONG, LONG)) {
            assertFails(Kind.BUSY, () -> there().lock(lock, LONG, Duration.ofMillis(50)));
            assertEquals(List.of(), ownLocks().getFirst().waiters());
            FutureTask<Hold> waiter =
                    new FutureTask<>(() -> there().lock(lock, Duration.ofHours(1), Duration.ofHours(1)));
            Thread.startVirtualThread(waiter);
            awaitWaiters(1);
            waiter.cancel(true);
            awaitWaiters(0);
        }
    }

    @Test
    void holdIsRenewed() throws Exception {
        Duration ttl = Duration.ofSeconds(8);
        try (Hold hold = there().lock(lock, ttl, LONG)) {
            await(
                    () -> ownLocks().getFirst().holder(),
                    holder -> holder.age().plus(holder.remaining()).compareTo(ttl) > 0);
            assertTrue(hold.valid());
        }
    }

    @Test
    void officePassesToTheNextCandidate() throws Exception {
        BlockingQueue<Long> terms = new LinkedBlockingQueue<>();
        Coordination.Work work = hold -> {
            terms.add(hold.token());
            new CountDownLatch(1).await();
        };
        Subscription first = here().stand(lock, LONG, work);
        long term = terms.take();
        try (Subscription _ = there().stand(lock, LONG, work)) {
            awaitWaiters(1);
            assertTrue(terms.isEmpty());
            first.close();
            assertTrue(terms.take() > term);
        }
    }

    @Test
    void proposalCanBeWatched() throws Exception {
        List<ProposalEvent> events = new ArrayList<>();
        Registers<Long> numbers = numbers(there().observing(events::add));
        numbers.put("a", 1L);
        assertEquals(new ProposalEvent.Proposed(space), events.getFirst());
        assertInstanceOf(ProposalEvent.Committed.class, events.getLast());
        long votes = events.stream()
                .filter(ProposalEvent.Acknowledged.class::isInstance)
                .distinct()
                .count();
        assertTrue(
                votes
                        >= votesNeeded(
                                here().topology().groups().getFirst().replicas().size()),
                events::toString);
        assertFails(Kind.CONFLICT, () -> numbers.put("a", 1L, Condition.absent()));
        assertEquals(
                Kind.CONFLICT,
                assertInstanceOf(ProposalEvent.Refused.class, events.getLast()).kind());
    }

    @Test
    void topologyNamesLeadersAndAllReplicasAgree() throws Exception {
        BlockingQueue<Topology> seen = new LinkedBlockingQueue<>();
        try (Subscription _ = there().watchTopology(seen::add)) {
            Topology topology = await(
                    seen::take, it -> it.leader().isPresent() && it.problems().isEmpty());
            ConsistencyReport report = await(there()::check, ConsistencyReport::consistent);
            assertEquals(
                    topology.groups().stream()
                            .map(group -> group.replicas().size())
                            .toList(),
                    report.groups().stream()
                            .map(group -> group.digests().size())
                            .toList());
        }
    }

    @Test
    void eventsReachEveryNodeInOrder() throws Exception {
        Topic<Integer> topic = Topic.everyone(space, Integer.class);
        List<Integer> near = new CopyOnWriteArrayList<>();
        List<Integer> far = new CopyOnWriteArrayList<>();
        List<Integer> sent = IntStream.range(0, 500).boxed().toList();
        try (Subscription _ = here().events().subscribe(topic, near::add);
                Subscription _ = there().events().subscribe(topic, far::add)) {
            sent.forEach(each -> here().events().publish(topic, each));
            await(here().events()::statistics, all -> all.contains(new TopicStatistics(space, 1000, 1000, 0, 0)));
        }
        assertEquals(List.of(sent, sent), List.of(near, far));
    }
}
