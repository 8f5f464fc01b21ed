package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.LeaderClock;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.StateMachine;
import dev.hypha.coordination.spi.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/// Makes a [StateMachine] thread safe, and keeps the queries that wait for a change of it.
public final class GroupReplica implements Replica<Entry, Result> {
    /// After this time a query is answered with [Result.NotYet], so that its sender notices a lost leader.
    private static final long WAIT_NANOS = Duration.ofSeconds(1).toNanos();

    private final long base;
    private final LeaderClock clock = new LeaderClock(System.nanoTime());

    /// By what they wait for: a space, a claim, or the id of a digest.
    private final Map<Object, List<Parked>> parked = new HashMap<>();

    private final Set<Object> changed = new LinkedHashSet<>();
    private StateMachine state;
    private volatile long nextExpiry = Long.MAX_VALUE;
    private volatile Optional<Result.Digested> lastDigest = Optional.empty();

    private record Parked(Query query, long deadline, CompletableFuture<Result> answer) {}

    /// Creates an empty replica, whose tokens and revisions are larger than `base`.
    GroupReplica(long base) {
        this.base = base;
        this.state = StateMachine.empty(base, changed::add);
    }

    @Override
    public Result apply(long index, Entry entry, long ageNanos) {
        Result result;
        List<Runnable> answers;
        synchronized (this) {
            long before = state.now();
            result = state.apply(index, entry);
            if (state.now() != before) {
                clock.applied(state.now(), System.nanoTime() - ageNanos);
            }
            nextExpiry = state.nextExpiry();
            if (entry.command() instanceof Command.Digest(long id)) {
                lastDigest = state.lastDigest();
                changed.add(id);
            }
            answers = parked.isEmpty() ? List.of() : wake();
            changed.clear();
        }
        // Outside the lock, because a completed future runs the code that waits for it.
        answers.forEach(Runnable::run);
        return result;
    }

    private List<Runnable> wake() {
        List<Runnable> answers = new ArrayList<>();
        for (Object subject : changed) {
            for (Parked each : Objects.requireNonNullElse(parked.remove(subject), List.<Parked>of())) {
                Result result = evaluate(each.query());
                if (result instanceof Result.NotYet) {
                    park(each);
                } else {
                    answers.add(() -> each.answer().complete(result));
                }
            }
        }
        return answers;
    }

    synchronized Result evaluate(Query query) {
        return state.query(query, () -> clock.estimate(System.nanoTime()));
    }

    /// Answers a query as soon as it has an answer, or after a second.
    synchronized CompletableFuture<Result> await(Query query) {
        Result result = evaluate(query);
        if (!(result instanceof Result.NotYet)) {
            return CompletableFuture.completedFuture(result);
        }
        Parked waiting = new Parked(query, System.nanoTime() + WAIT_NANOS, new CompletableFuture<>());
        park(waiting);
        return waiting.answer();
    }

    private void park(Parked waiting) {
        Object subject = switch (waiting.query()) {
            case Query.Turn(var claim) -> claim;
            case Query.DigestOf(long id) -> id;
            default -> waiting.query().space();
        };
        parked.computeIfAbsent(subject, _ -> new ArrayList<>()).add(waiting);
    }

    /// Ends the waiting of the queries whose deadline matches.
    void expireQueries(LongPredicate isOver) {
        List<Parked> over = new ArrayList<>();
        synchronized (this) {
            parked.values()
                    .forEach(queries -> queries.removeIf(each -> isOver.test(each.deadline()) && over.add(each)));
            parked.values().removeIf(List::isEmpty);
        }
        over.forEach(each -> each.answer().complete(Result.NOT_YET));
    }

    synchronized Entry.Stamp stamp(long term) {
        return clock.stamp(term, System.nanoTime());
    }

    /// The stamp of the last entry.
    synchronized Entry.Stamp lastStamp() {
        return new Entry.Stamp(state.term(), state.now());
    }

    /// Lets the next term begin at a time that the group is known to have reached.
    synchronized void skipTo(long groupMillis) {
        long now = System.nanoTime();
        if (groupMillis > clock.estimate(now)) {
            clock.applied(groupMillis, now);
        }
    }

    synchronized boolean hasManyEmptySpaces() {
        return state.hasManyEmptySpaces();
    }

    synchronized int format() {
        return state.format();
    }

    List<Result.Size> sizes() {
        return ((Result.Usages) evaluate(new Query.Usage())).spaces();
    }

    long nextExpiry() {
        return nextExpiry;
    }

    Optional<Result.Digested> lastDigest() {
        return lastDigest;
    }

    @Override
    public byte[] encode(Entry entry) {
        return Entry.CODEC.encode(entry);
    }

    @Override
    public Entry decode(byte[] bytes) {
        return Entry.CODEC.decode(bytes);
    }

    @Override
    public synchronized byte[] snapshot() {
        return state.snapshot();
    }

    @Override
    public void restore(byte[] snapshot) {
        replace(StateMachine.restore(snapshot, changed::add));
    }

    @Override
    public void reset() {
        replace(StateMachine.empty(base, changed::add));
    }

    private synchronized void replace(StateMachine replacement) {
        state = replacement;
        clock.applied(state.now(), System.nanoTime());
        nextExpiry = state.nextExpiry();
    }
}
