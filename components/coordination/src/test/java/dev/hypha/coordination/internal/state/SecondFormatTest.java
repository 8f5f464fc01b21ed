package dev.hypha.coordination.internal.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.NodeId;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The commands that came with format 2.
class SecondFormatTest {
    private static final Command.Claim CLAIM = new Command.Claim("shop/lock", 1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Command ACQUIRE =
            new Command.Acquire(CLAIM, SECOND, new Command.Owner(new NodeId("a"), Optional.empty()), true);
    private static final Command.Id ID = new Command.Id(5, 6);

    private final Set<Object> changed = new HashSet<>();
    private StateMachine state = StateMachine.empty(1, changed::add);

    private static Command.Transaction put(String key, Condition condition) {
        return new Command.Transaction(List.of(new Write("shop", key, Optional.of("1"), condition)));
    }

    private static Command.Transaction put(String key) {
        return put(key, Condition.always());
    }

    private static Command owned(String key, long token) {
        Condition.Held held = new Condition.Held(CLAIM.lock(), token);
        return new Command.Owned(put(key, held), held);
    }

    /// Each command meets a state that was read from a snapshot.
    private Result at(long millis, Command command) {
        state = StateMachine.restore(state.snapshot(), changed::add);
        changed.clear();
        return state.apply(1, new Entry(Entry.Origin.NONE, new Entry.Stamp(1, millis), command));
    }

    private Result ask(Query query) {
        return state.query(query, state::now);
    }

    private List<String> keys(Query query) {
        return ((Result.Values) ask(query))
                .cells().stream().map(Result.Cell::key).toList();
    }

    private List<String> keys() {
        return keys(new Query.Range("shop", ""));
    }

    @Test
    void onlyAWatchThatKnowsASkippedRevisionIsReset() {
        at(0, put("a"));
        at(0, new Command.Advance(100));
        at(0, new Command.Tick());
        assertEquals(new Result.Changes(100, List.of()), ask(new Query.ChangesAfter("shop", "", 2)));
        assertInstanceOf(Result.Values.class, ask(new Query.ChangesAfter("shop", "", 3)));
        assertInstanceOf(Result.Values.class, ask(new Query.ChangesAfter("other", "", 99)));
        assertEquals(Result.NOT_YET, ask(new Query.ChangesAfter("shop", "", 100)));
        for (int i = 2; i < 2 * SkippedRevisions.GAPS_MAX; i++) {
            at(0, new Command.Advance(100L * i));
        }
        assertInstanceOf(Result.Values.class, ask(new Query.ChangesAfter("shop", "", 3)));
    }

    @Test
    void clockThatIsBehindLowersNothing() {
        at(0, new Command.Advance(100));
        at(0, new Command.Advance(50));
        assertEquals(new Result.Written(101), at(0, put("a")));
        assertEquals(new Result.Granted(101), at(0, ACQUIRE));
    }

    @Test
    void registerEndsWithItsTtlUnlessItIsWrittenAgain() {
        Stream.of("ends", "renewed", "kept").forEach(key -> at(0, new Command.Expiring(put(key), SECOND)));
        at(500, new Command.Expiring(put("renewed"), SECOND));
        at(999, put("kept"));
        assertEquals(List.of("kept"), keys(new Query.Lasting("shop")));
        assertEquals(1000, state.nextExpiry());
        at(1000, new Command.Tick());
        assertEquals(List.of("kept", "renewed"), keys());
        assertEquals(Set.of("shop"), changed);
        at(1500, new Command.Tick());
        assertEquals(List.of("kept"), keys());
        assertEquals(Long.MAX_VALUE, state.nextExpiry());
    }

    @Test
    void registerEndsInEveryWayThatItsHoldDoes() {
        long token = 1;
        for (Command end :
                List.of(new Command.Release(CLAIM), new Command.Revoke(CLAIM.lock(), 3), new Command.Tick())) {
            assertEquals(new Result.Granted(++token), at(0, ACQUIRE));
            at(0, owned("a", token));
            assertEquals(List.of("a"), keys());
            at(end instanceof Command.Tick ? 1000 : 0, end);
            assertEquals(List.of(), keys(), end::toString);
        }
        assertInstanceOf(Result.Refused.class, at(1000, owned("a", token)));
    }

    @Test
    void otherTtlAlsoCountsForLaterRenewals() {
        at(0, ACQUIRE);
        at(0, new Command.RenewFor(CLAIM, Duration.ofSeconds(9)));
        assertEquals(new Result.Granted(2), at(8000, new Command.Renew(CLAIM)));
        assertEquals(17_000, state.nextExpiry());
    }

    @Test
    void idIsRememberedForLongerThanItCanBeUsed() {
        Result first = at(0, new Command.Identified(ID, put("a")));
        assertEquals(first, at(WriteOutcomes.USABLE.plusMinutes(20).toMillis(), new Command.Settle("shop", ID)));
        assertEquals(Result.GONE, at(WriteOutcomes.KEPT_MILLIS + 1, new Command.Settle("shop", ID)));
    }

    /// Stored logs and snapshots must stay readable, and replicas of two releases must compute the same digests.
    @Test
    void formatTwoIsUnchanged() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Command command : List.of(
                new Command.Advance(100),
                ACQUIRE,
                new Command.RenewFor(CLAIM, SECOND),
                new Command.Identified(ID, put("a")),
                new Command.Settle("shop", new Command.Id(7, 8)),
                new Command.Expiring(put("b"), SECOND),
                owned("c", 101),
                new Command.DeletePrefix("shop", "a"),
                new Command.Revoke(CLAIM.lock(), 9))) {
            Entry entry = new Entry(new Entry.Origin(7, lines.size(), 0), new Entry.Stamp(1, 2), command);
            lines.add(HexFormat.of().formatHex(Entry.CODEC.encode(entry)));
            state.apply(1, entry);
        }
        lines.add(HexFormat.of().formatHex(state.snapshot()));
        assertEquals(Files.readAllLines(Path.of("src/test/resources/format-2.txt")), lines);
    }
}
