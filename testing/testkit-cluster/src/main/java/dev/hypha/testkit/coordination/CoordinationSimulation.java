package dev.hypha.testkit.coordination;

import dev.hypha.NodeId;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.LeaderClock;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.StateMachine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs the state machines of three replicas in virtual time. A seed replays a run exactly.
///
/// Five clients count under a lock. Their messages are lost, repeated and delayed, and they pause beyond their TTL.
/// Leaders change, each replica has a clock with its own origin, and followers lag and restart from snapshots. The
/// log itself is taken as agreed: this tests what is built on consensus, not an engine.
///
/// A run fails if an update is lost or doubled, if two clients consider their holds valid at once, if a token does not
/// grow, or if the replicas differ.
public final class CoordinationSimulation {
    private static final String SPACE = "simulated";
    private static final int TTL = 2000;
    private static final int CLIENTS = 5;

    private final long seed;
    private final SplittableRandom random;
    private final NavigableMap<Long, Queue<Runnable>> agenda = new TreeMap<>();
    private final List<Entry> log = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final long end;
    private long now;
    private long term = 1;
    private int leader;
    private long lastToken;
    private long counted;
    private long fenced;

    /// What has happened in a run.
    ///
    /// @param counted the increments that took effect
    /// @param fenced the writes that were refused because of their token
    /// @param terms the number of leaders
    /// @param entries the length of the log
    public record Summary(long counted, long fenced, long terms, long entries) {}

    private CoordinationSimulation(long seed, Duration length) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.end = length.toMillis();
    }

    /// Makes one run.
    ///
    /// @param seed decides all faults
    /// @param length the virtual time
    /// @return what has happened
    /// @throws AssertionError with the seed, if a guarantee is broken
    public static Summary run(long seed, Duration length) {
        return new CoordinationSimulation(seed, length).run();
    }

    private Summary run() {
        IntStream.range(0, 3).forEach(_ -> copies.add(new Copy()));
        IntStream.rangeClosed(1, CLIENTS).forEach(session -> clients.add(new Client(session)));
        clients.forEach(Client::acquire);
        disturb();
        for (var due = agenda.pollFirstEntry(); due != null; due = agenda.pollFirstEntry()) {
            now = due.getKey();
            due.getValue().forEach(Runnable::run);
        }
        copies.forEach(Copy::catchUp);
        check(
                copies.stream()
                        .allMatch(copy -> Arrays.equals(
                                copy.state.snapshot(), copies.getFirst().state.snapshot())),
                "the replicas differ");
        check(counter() == counted, "the counter is " + counter() + " after " + counted + " increments");
        return new Summary(counted, fenced, term, log.size());
    }

    private void disturb() {
        int index = random.nextInt(copies.size());
        Copy copy = copies.get(index);
        copy.catchUp();
        int fault = random.nextInt(10);
        if (fault == 0) {
            leader = index;
            term++;
        } else if (fault == 1 && index > 0) { // the first replica never uses a snapshot, so it shows what one omits
            copy.state = StateMachine.restore(copy.state.snapshot(), _ -> {});
        }
        if (now < end) {
            after(random.nextInt(500), this::disturb);
        }
    }

    private long counter() {
        Result.Values read = (Result.Values) copies.get(leader).state.query(new Query.Get(SPACE, "count"), () -> 0);
        return read.cells().stream()
                .mapToLong(cell -> Long.parseLong(cell.json().orElseThrow()))
                .sum();
    }

    private void after(long millis, Runnable action) {
        agenda.computeIfAbsent(now + millis, _ -> new ArrayDeque<>()).add(action);
    }

    private long delay() {
        return random.nextInt(20) == 0 ? random.nextInt(2 * TTL) : random.nextInt(20);
    }

    private void transmit(Runnable arrival) {
        if (random.nextInt(10) > 0) {
            after(delay(), arrival);
        }
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("seed " + seed + ", at " + now + " ms: " + otherwise);
        }
    }

    private final class Copy {
        final long origin = random.nextLong();
        final LeaderClock clock = new LeaderClock(origin);
        StateMachine state = StateMachine.empty(0, _ -> {});
        Result last = Result.DONE;
        int applied;

        long nanos() {
            return origin + TimeUnit.MILLISECONDS.toNanos(now);
        }

        void catchUp() {
            for (; applied < log.size(); applied++) {
                last = state.apply(applied, Entry.CODEC.decode(Entry.CODEC.encode(log.get(applied))));
                clock.applied(state.now(), nanos());
            }
        }
    }

    private final class Client {
        final long session;
        long sequence;
        long validUntil;

        Client(long session) {
            this.session = session;
        }

        void acquire() {
            Command.Claim claim = new Command.Claim(SPACE, random.nextLong());
            if (now < end) {
                follow(
                        claim,
                        new Command.Acquire(
                                claim,
                                Duration.ofMillis(TTL),
                                new Command.Owner(new NodeId("client-" + session), Optional.empty()),
                                true));
            }
        }

        void follow(Command.Claim claim, Command command) {
            long deadline = now + TTL;
            propose(command, result -> {
                if (result instanceof Result.Granted(long token) && now < deadline) {
                    check(clients.stream().allMatch(other -> other.validUntil <= now), "two holds are valid");
                    check(token > lastToken, "token " + token + " follows " + lastToken);
                    lastToken = token;
                    validUntil = deadline;
                    count(claim, token);
                } else if (result instanceof Result.Gone) {
                    acquire();
                } else {
                    after(delay() + 100, () -> follow(claim, new Command.Renew(claim)));
                }
            });
        }

        void count(Command.Claim claim, long token) {
            Write write = new Write(
                    SPACE, "count", Optional.of(Long.toString(counter() + 1)), new Condition.Held(SPACE, token));
            after(
                    delay() + delay(),
                    () -> propose(new Command.Transaction(List.of(write)), result -> {
                        counted += result instanceof Result.Written ? 1 : 0;
                        fenced += result instanceof Result.Written ? 0 : 1;
                        validUntil = 0;
                        propose(new Command.Release(claim), _ -> acquire());
                    }));
        }

        void propose(Command command, Consumer<Result> next) {
            repeat(new Entry.Origin(session, sequence, sequence), command, next);
        }

        void repeat(Entry.Origin origin, Command command, Consumer<Result> next) {
            if (origin.sequence() != sequence) {
                return;
            }
            after(300, () -> repeat(origin, command, next));
            transmit(() -> commit(
                    origin,
                    command,
                    result -> transmit(() -> {
                        if (origin.sequence() == sequence) {
                            sequence++;
                            next.accept(result);
                        }
                    })));
        }
    }

    /// An entry may wait between its stamp and the log, even until a later term of its leader.
    private void commit(Entry.Origin origin, Command command, Consumer<Result> answer) {
        int stamping = leader;
        Copy copy = copies.get(stamping);
        Entry entry = new Entry(origin, copy.clock.stamp(term, copy.nanos()), command);
        after(delay(), () -> {
            if (leader == stamping) {
                log.add(entry);
                copy.catchUp();
                answer.accept(copy.last);
            }
        });
    }
}
