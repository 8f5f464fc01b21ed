package dev.hypha.coordination.ratis;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Confirms that a leader still leads, by asking a majority for their terms. Reads that arrive during a round share
/// the next one. Thread safe.
///
/// Ratis 3.3 has its own ReadIndex, but skips the round if the commit index has not changed since the last one
/// (`ReadIndexHeartbeats`). A deposed leader then answers with old data.
///
/// A confirmed round is also a lease. Any later leader is elected after the round began, and answers nothing during
/// its first [#SILENCE_NANOS]. So the lease does not depend on how followers vote.
final class ReadIndex {
    static final long SILENCE_NANOS = Duration.ofMillis(100).toNanos();
    private static final long LEASE_NANOS = Duration.ofMillis(80).toNanos();

    private final Supplier<Optional<Voters>> currentVoters;
    private final Function<String, CompletableFuture<OptionalLong>> termOf;
    private volatile Lease lease = Lease.NONE;
    private @Nullable CompletableFuture<Long> next;
    private boolean asking;

    /// The voters of a leader.
    ///
    /// @param sets each needs a majority; there are two while the members change
    record Voters(String leader, long term, List<Set<String>> sets) {
        boolean isQuorum(Set<String> agreeing) {
            return sets.stream()
                    .allMatch(set -> 2 * set.stream().filter(agreeing::contains).count() > set.size());
        }
    }

    private record Lease(long term, long begunAt) {
        static final Lease NONE = new Lease(-1, 0);
    }

    /// Creates the check of one member.
    ///
    /// @param currentVoters returns empty if the member does not lead
    ReadIndex(Supplier<Optional<Voters>> currentVoters, Function<String, CompletableFuture<OptionalLong>> termOf) {
        this.currentVoters = currentVoters;
        this.termOf = termOf;
    }

    boolean hasLease(long term) {
        Lease last = lease;
        return last.term() == term && System.nanoTime() - last.begunAt() < LEASE_NANOS;
    }

    /// Completes with the term after a round that begins after this call.
    CompletableFuture<Long> confirm() {
        CompletableFuture<Long> round;
        synchronized (this) {
            round = next == null ? new CompletableFuture<>() : next;
            next = round;
            if (asking) {
                return round;
            }
            asking = true;
        }
        askWhileNeeded();
        return round;
    }

    private void askWhileNeeded() {
        for (@Nullable CompletableFuture<Long> round = takeNext(); round != null; round = takeNext()) {
            ask(round);
            if (!round.isDone()) {
                var unusedStage = round.whenComplete((_, _) -> askWhileNeeded());
                return;
            }
        }
    }

    private synchronized @Nullable CompletableFuture<Long> takeNext() {
        @Nullable CompletableFuture<Long> round = next;
        next = null;
        asking = round != null;
        return round;
    }

    private void ask(CompletableFuture<Long> round) {
        long begunAt = System.nanoTime();
        @Nullable Voters voters = currentVoters.get().orElse(null);
        if (voters == null) {
            round.completeExceptionally(new IllegalStateException("this member does not lead"));
            return;
        }
        Set<String> all = new HashSet<>();
        voters.sets().forEach(all::addAll);
        Set<String> agreeing = ConcurrentHashMap.newKeySet();
        AtomicInteger open = new AtomicInteger(all.size());
        OptionalLong own = OptionalLong.of(voters.term());
        for (String member : all) {
            var unusedStage = (member.equals(voters.leader())
                            ? CompletableFuture.completedFuture(own)
                            : termOf.apply(member))
                    .thenAccept(term -> {
                        if (term.equals(own) && agreeing.add(member) && !round.isDone() && voters.isQuorum(agreeing)) {
                            // It counts from the questions, because a member may vote for another leader right after
                            // its answer.
                            lease = new Lease(voters.term(), begunAt);
                            round.complete(voters.term());
                        }
                        if (open.decrementAndGet() == 0 && !round.isDone()) {
                            round.completeExceptionally(
                                    new IllegalStateException("only " + agreeing + " confirm this leader"));
                        }
                    });
        }
    }
}
