package dev.hypha.coordination.internal.client;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.core.TaskLocks;
import dev.hypha.spi.ServiceMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/// Takes the locks of one node, and keeps them renewed. The node's ticker drives the renewals, so they continue while
/// functions occupy all virtual threads. Thread safe.
public final class Claims {
    private static final Duration WAIT_MAX = Duration.ofDays(36_500);

    private final NodeId self;
    private final Set<LockClaim> open = ConcurrentHashMap.newKeySet();
    private final LongAdder lost = new LongAdder();

    public Claims(NodeId self, ServiceMetrics metrics) {
        this.self = self;
        metrics.provide(
                "hypha.coordination.locks.held",
                () -> open.stream().filter(LockClaim::valid).count());
        metrics.provide("hypha.coordination.locks.lost", lost::sum);
    }

    /// Takes a lock.
    ///
    /// @param busy receives the holder if the lock could not be taken in time
    Optional<Hold> take(Requester requester, String lock, Duration ttl, Duration wait, Consumer<Command.Owner> busy)
            throws InterruptedException {
        long end = System.nanoTime() + (wait.compareTo(WAIT_MAX) < 0 ? wait : WAIT_MAX).toNanos();
        Optional<String> task =
                TaskContext.isBound() ? Optional.of(TaskContext.current().id().toString()) : Optional.empty();
        while (true) {
            Command.Acquire request = new Command.Acquire(
                    new Command.Claim(lock, ThreadLocalRandom.current().nextLong()),
                    ttl,
                    new Command.Owner(self, task),
                    wait.isPositive());
            LockClaim claim = new LockClaim(requester, request, this);
            Result result = acquire(requester, claim, request, end);
            if (result instanceof Result.Granted) {
                TaskLocks.current().ifPresent(claim::endWith);
                return Optional.of(claim);
            } else if (result instanceof Result.Behind(var holder)) {
                busy.accept(holder);
                return Optional.empty();
            } else if (System.nanoTime() - end > requester.timeout().toNanos()) {
                throw new CoordinationException(
                        CoordinationException.Kind.UNAVAILABLE,
                        "the cluster answers too slowly to hold the lock '" + lock + "' with a TTL of " + ttl.toMillis()
                                + " ms; use a longer TTL");
            }
        }
    }

    /// Follows one claim until it is granted, the time is up, or it has expired.
    private Result acquire(Requester requester, LockClaim claim, Command.Acquire request, long end)
            throws InterruptedException {
        try {
            Result result = requester.propose(request);
            if (result instanceof Result.Behind && !request.queue()) {
                return result;
            }
            open.add(claim);
            if (result instanceof Result.Behind) {
                result = awaitTurn(requester, request.claim(), end).orElse(result);
            }
            if (result instanceof Result.Granted(long token) && claim.grant(token)) {
                return result;
            }
            claim.close();
            return result instanceof Result.Behind ? result : Result.GONE;
        } catch (InterruptedException | RuntimeException e) {
            // The group may have queued or granted the claim although no answer has come.
            claim.giveUp();
            throw e;
        }
    }

    /// Returns empty if the claim still waits at the end. A missing leader is only reported then.
    private static Optional<Result> awaitTurn(Requester requester, Command.Claim claim, long end)
            throws InterruptedException {
        Runnable takeSlotBack = TaskLocks.current().map(TaskLocks::lendSlot).orElse(() -> {});
        Reply last = Reply.of(Result.NOT_YET);
        try {
            while (mustWait(((Reply.Decided) last).result())) {
                CompletableFuture<Reply> turn =
                        requester.router().read(new Query.Turn(claim), Reads.LINEARIZABLE, requester.timeout());
                try {
                    last = turn.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException | ExecutionException e) {
                    break;
                } finally {
                    turn.cancel(false);
                }
            }
            return Optional.of(Requester.accepted(last)).filter(result -> !mustWait(result));
        } finally {
            takeSlotBack.run();
        }
    }

    private static boolean mustWait(Result result) {
        return result instanceof Result.NotYet
                || (result instanceof Result.Refused refused
                        && refused.kind() == CoordinationException.Kind.UNAVAILABLE);
    }

    void ended(LockClaim claim) {
        open.remove(claim);
    }

    void countLoss() {
        lost.increment();
    }

    public void tick(long now) {
        open.forEach(claim -> claim.tick(now));
    }

    /// Gives up all locks because the runtime closes, and returns when their releases are answered.
    public CompletableFuture<?> close() {
        return Exchange.all(List.copyOf(open).stream().map(LockClaim::abandon).toList());
    }
}
