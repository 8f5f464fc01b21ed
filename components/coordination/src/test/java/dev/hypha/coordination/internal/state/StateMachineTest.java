package dev.hypha.coordination.internal.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.net.Message;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.spi.WireException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StateMachineTest {
    private static final Command.Owner OWNER = new Command.Owner(new NodeId("a"), Optional.of("task"));

    private StateMachine state = StateMachine.empty(0, _ -> {});

    private static Command.Claim claim(long id) {
        return new Command.Claim("shop/stock", id);
    }

    private static Command acquire(long id, long ttl) {
        return new Command.Acquire(claim(id), Duration.ofMillis(ttl), OWNER, true);
    }

    private static Command put(String key, String json, Condition condition) {
        return new Command.Transaction(List.of(new Write("shop", key, Optional.ofNullable(json), condition)));
    }

    private Result at(long term, long millis, Command command) {
        return state.apply(1, new Entry(Entry.Origin.NONE, new Entry.Stamp(term, millis), command));
    }

    private Result ask(Query query) {
        return state.query(query, state::now);
    }

    @Test
    void expiredWaiterIsNeverGranted() {
        at(1, 0, acquire(1, 1000));
        at(1, 0, acquire(2, 1500));
        at(1, 0, acquire(3, 9000));
        assertEquals(Result.GONE, at(1, 2000, new Command.Renew(claim(2))));
        assertEquals(new Result.Granted(2), ask(new Query.Turn(claim(3))));
    }

    @Test
    void stampOfAnEarlierLeaderExpiresNothing() {
        at(2, 0, acquire(1, 1000));
        at(1, 5000, new Command.Tick());
        assertEquals(new Result.Granted(1), ask(new Query.Turn(claim(1))));
    }

    @Test
    void repetitionGetsItsFirstResultUntilItsSenderMovesOn() {
        Entry first = new Entry(new Entry.Origin(7, 1, 1), new Entry.Stamp(1, 0), put("a", "1", Condition.always()));
        Result result = state.apply(1, first);
        at(2, 70_000, put("a", "2", Condition.always()));
        state = StateMachine.restore(state.snapshot(), _ -> {});
        assertEquals(result, state.apply(2, first));
        state.apply(3, new Entry(new Entry.Origin(7, 2, 2), first.stamp(), new Command.Tick()));
        assertInstanceOf(Result.Refused.class, state.apply(4, first));
        assertEquals(
                List.of(new Result.Cell("a", Optional.of("2"), 2)),
                ((Result.Values) ask(new Query.Get("shop", "a"))).cells());
    }

    @Test
    void idleSessionsAreForgotten() {
        for (long session = 1; session < 1000; session++) {
            state.apply(
                    1,
                    new Entry(
                            new Entry.Origin(session, 1, 1),
                            new Entry.Stamp(1, session * Sessions.KEPT_MILLIS),
                            new Command.Tick()));
        }
        assertTrue(state.snapshot().length < 100);
    }

    @Test
    void fullSpaceAcceptsWritesAgainAfterADeletion() {
        String large = "1".repeat(250_000);
        int keys = 0;
        while (at(1, 0, put("key-" + keys, large, Condition.always())) instanceof Result.Written) {
            keys++;
        }
        assertEquals(RegisterTable.SPACE_BYTES_MAX / large.length(), keys);
        at(1, 0, put("key-0", null, Condition.always()));
        assertInstanceOf(Result.Written.class, at(1, 0, put("again", large, Condition.always())));
    }

    @Test
    void snapshotResetsOnlyTheWatchesThatAreBehind() {
        at(1, 0, put("a", "1", Condition.always()));
        at(1, 0, put("a", null, Condition.always()));
        state = StateMachine.restore(state.snapshot(), _ -> {});
        assertEquals(new Result.Values(2, List.of()), ask(new Query.ChangesAfter("shop", "", 1)));
        assertEquals(Result.NOT_YET, ask(new Query.ChangesAfter("shop", "", 2)));
    }

    /// Every kind of command, condition and stored result.
    private static List<Entry> everyKind() {
        List<Command> commands = List.of(
                acquire(1, 1000),
                acquire(2, 1000),
                put("ä", "1", Condition.absent().and(new Condition.Held("shop/stock", 1))),
                put("b", null, new Condition.Unchanged(9).and(Condition.always())),
                new Command.Renew(claim(3)),
                new Command.Release(claim(3)),
                new Command.Tick(),
                new Command.Digest(-1));
        return IntStream.range(0, commands.size())
                .mapToObj(i -> new Entry(new Entry.Origin(7, i, 0), new Entry.Stamp(1, i), commands.get(i)))
                .toList();
    }

    /// Stored logs must stay readable, and replicas of two releases must compute the same digests.
    @Test
    void formatOneIsUnchanged() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Entry entry : everyKind()) {
            lines.add(HexFormat.of().formatHex(Entry.CODEC.encode(entry)));
            state.apply(1, entry);
        }
        lines.add(HexFormat.of().formatHex(state.snapshot()));
        lines.add(Stream.of("hypha", "shop", "rollout")
                .map(space -> Spaces.groupOf(space, 64))
                .toList()
                .toString());
        assertEquals(Files.readAllLines(Path.of("src/test/resources/format-1.txt")), lines);
    }

    @Test
    void badBytesAreRefusedAsSuch() {
        Random random = new Random(1);
        for (Entry entry : everyKind()) {
            Message message = new Message.Ask(
                    1, new Request.ToGroup(0, new Request.Propose(entry.origin(), entry.command(), true)));
            byte[] bytes = Message.CODEC.encode(message);
            assertEquals(message, Message.CODEC.decode(bytes));
            IntStream.rangeClosed(0, bytes.length + 1)
                    .filter(length -> length != bytes.length)
                    .forEach(length -> assertThrows(
                            WireException.class, () -> Message.CODEC.decode(Arrays.copyOf(bytes, length))));
            for (int i = 0; i < 1000; i++) {
                byte[] changed = bytes.clone();
                random.ints(2, 0, bytes.length).forEach(position -> changed[position] = (byte) random.nextInt());
                try {
                    Message read = Message.CODEC.decode(changed);
                    assertEquals(read, Message.CODEC.decode(Message.CODEC.encode(read)));
                } catch (WireException refused) {
                    assertTrue(refused.getMessage().startsWith("HYP-WIRE-001"));
                }
            }
        }
    }

    @Test
    void deepNestingIsRefused() {
        RecordCodec<Condition> codec = new RecordCodec<>(Condition.class);
        String level =
                HexFormat.of()
                                .formatHex(codec.encode(new Condition.All(List.of())))
                                .replaceAll("^01(.*)00$", "$1") + "01";
        assertTrue(assertThrows(
                        WireException.class, () -> codec.decode(HexFormat.of().parseHex("01" + level.repeat(100_000))))
                .getMessage()
                .contains("too deeply"));
    }

    private void useOnce(String space) {
        for (Optional<String> json : List.of(Optional.of("1"), Optional.<String>empty())) {
            at(1, 0, new Command.Transaction(List.of(new Write(space, "state", json, Condition.always()))));
        }
    }

    @Test
    void oldEmptySpacesAreDroppedAlikeOnAllReplicasAndNoWatchMissesADeletion() {
        at(1, 0, put("kept", "1", Condition.always()));
        int orders = 2 * RegisterTable.EMPTY_SPACES_KEPT + 1;
        IntStream.range(0, orders).forEach(order -> useOnce("order-" + order));
        StateMachine restored = StateMachine.restore(state.snapshot(), _ -> {});
        int before = state.snapshot().length;
        assertTrue(state.hasManyEmptySpaces() && restored.hasManyEmptySpaces());
        long now = ((Result.Changes) ask(new Query.ChangesAfter("idle", "", 0))).revision();

        Entry drop = new Entry(Entry.Origin.NONE, new Entry.Stamp(1, 0), Command.droppingEmptySpaces());
        state.apply(1, drop);
        restored.apply(1, drop);

        assertArrayEquals(state.snapshot(), restored.snapshot());
        assertFalse(state.hasManyEmptySpaces());
        assertTrue(state.snapshot().length < 0.6 * before);
        assertEquals(
                1, ((Result.Values) ask(new Query.Get("shop", "kept"))).cells().size());
        assertEquals(new Result.Values(now, List.of()), ask(new Query.ChangesAfter("order-0", "", 2)));
        assertInstanceOf(Result.Changes.class, ask(new Query.ChangesAfter("order-" + (orders - 1), "", now - 1)));
        assertEquals(Result.NOT_YET, ask(new Query.ChangesAfter("idle", "", now)));
    }
}
