package dev.hypha.coordination.internal.client;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.core.TaskLocks;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Takes the locks of one node, and keeps them renewed. The node's ticker drives the renewals, so they continue while
/// functions occupy all virtual threads. Thread safe.
public final class Claims {
    private static final Logger LOG = NodeLog.of(Hold.class);
    private static final Duration WAIT_MAX = Duration.ofDays(36_500);

    /// How long a runtime that closes waits for its releases.
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(3);

    /// A wait for holders is logged once it has lasted this long.
    private static final Duration SILENT = Duration.ofSeconds(3);

    private static final Duration LOOK = Duration.ofMillis(5);
    private static final int NAMED_MAX = 5;

    private final NodeId self;
    private final Releases releases = new Releases();
    private final Map<Command.Claim, CompletableFuture<Reply>> turns = new ConcurrentHashMap<>();
    private final Set<LockClaim> open = ConcurrentHashMap.newKeySet();
    private final LongAdder lost = new LongAdder();
    private volatile boolean isClosing;

    public Claims(NodeId self, ServiceMetrics metrics) {
        this.self = self;
        metrics.provide(
                "hypha.coordination.locks.held",
                () -> open.stream().filter(LockClaim::isTaken).count());
        metrics.provide("hypha.coordination.locks.lost", lost::sum);
    }

    /// Takes a lock.
    ///
    /// @param busy receives the holder if the lock could not be taken in time
    Optional<LockClaim> take(
            Requester requester, String lock, Duration ttl, Duration wait, Consumer<Command.Owner> busy)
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
        open.add(claim);
        if (isClosing) {
            open.remove(claim);
            throw closed();
        }
        try {
            Result result = requester.propose(request);
            if (result instanceof Result.Behind && !request.queue()) {
                open.remove(claim);
                return result;
            }
            claim.queued();
            if (result instanceof Result.Behind) {
                result = awaitTurn(requester, request.claim(), end).orElse(result);
            }
            boolean isHeld = result instanceof Result.Granted(long token) && claim.grant(token);
            if (isClosing) { // after the grant, so that a drain sees each hold that a caller gets
                throw closed();
            } else if (isHeld) {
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
    private Optional<Result> awaitTurn(Requester requester, Command.Claim claim, long end) throws InterruptedException {
        Runnable takeSlotBack = TaskLocks.current().map(TaskLocks::lendSlot).orElse(() -> {});
        Reply last = Reply.of(Result.NOT_YET);
        try {
            while (mustWait(((Reply.Decided) last).result())) {
                CompletableFuture<Reply> turn =
                        requester.router().read(new Query.Turn(claim), Reads.LINEARIZABLE, requester.timeout());
                turns.put(claim, turn);
                try {
                    if (isClosing) {
                        break;
                    }
                    last = turn.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException | ExecutionException | CancellationException e) {
                    break;
                } finally {
                    turns.remove(claim);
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

    private CoordinationException closed() {
        return new CoordinationException(
                CoordinationException.Kind.CLOSED, "the runtime of node " + self + " closes, and takes no more locks");
    }

    void ended(LockClaim claim) {
        open.remove(claim);
    }

    Releases releases() {
        return releases;
    }

    void countLoss() {
        lost.increment();
    }

    public void tick(long now) {
        List<LockClaim> due = new ArrayList<>();
        for (LockClaim each : open) {
            if (each.tick(now)) {
                due.add(each);
            }
        }
        Renewals.send(due);
        releases.tick(now);
    }

    /// Refuses new claims, and ends those that wait.
    private void refuseClaims() {
        isClosing = true;
        turns.values().forEach(turn -> turn.cancel(false));
    }

    /// Tells the holders that the runtime closes, waits until they have closed their holds, and releases the rest.
    /// The ticker must go on meanwhile.
    public void drain(Duration timeout) {
        refuseClaims();
        open.forEach(LockClaim::askToStop);
        Duration quiet = Collections.min(List.of(timeout, SILENT));
        if (!await(quiet, () -> inUse().findAny().isEmpty())) {
            LOG.warn(
                    "node {} closes, and gives the holders of {} up to {} to end their work and close their holds",
                    self,
                    inUse().limit(NAMED_MAX).map(LockClaim::name).toList(),
                    Durations.text(timeout));
            var _ = await(timeout.minus(quiet), () -> inUse().findAny().isEmpty());
        }
        open.forEach(LockClaim::abandon);
        // One that is still granted has been promised more time, and ends with its TTL.
        var _ = await(RELEASE_TIMEOUT, () -> open.stream().allMatch(LockClaim::isGranted) && releases.areConfirmed());
    }

    private Stream<LockClaim> inUse() {
        Map<Thread, Boolean> known = new HashMap<>();
        return open.stream().filter(each -> each.isInUse(user -> known.computeIfAbsent(user, HoldUsers::canGoOn)));
    }

    /// An interrupt ends the wait, and is kept.
    private static boolean await(Duration timeout, BooleanSupplier condition) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begun >= TimeUnit.NANOSECONDS.convert(timeout)
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
        return true;
    }

    /// Ends all claims, when their routes are closed.
    public void close() {
        refuseClaims();
        open.forEach(LockClaim::drop);
    }
}
