package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.core.TaskLocks;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;

/// One claim to a lock: first a waiter, then its [Hold].
///
/// Its deadline counts from the moment at which the last confirmed renewal was first sent. The group counts from a
/// later moment, so the holder always gives up first.
final class LockClaim implements Hold {
    private static final Logger LOG = NodeLog.of(Hold.class);
    private static final int RENEWALS_PER_TTL = 4;

    /// The holder ends its TTL this much earlier, because clocks run at slightly different rates.
    private static final int DRIFT_PERCENT = 2;

    private final Requester requester;
    private final Command.Acquire request;
    private final Claims claims;
    private final ReentrantLock changingTtl = new ReentrantLock();
    private final List<Runnable> onLost = new ArrayList<>();
    private final CompletableFuture<Reply> released = new CompletableFuture<>();
    private State state = State.WAITING;
    private long token;
    private volatile long ttlNanos;

    /// Whether a change of the TTL may still be on its way. Guarded by `changingTtl`.
    private boolean unsettled;

    private long confirmedAt = System.nanoTime();
    private boolean renewing;
    private volatile Runnable leaveTask = () -> {};

    private enum State {
        WAITING,
        HELD,
        LOST,
        CLOSED
    }

    LockClaim(Requester requester, Command.Acquire request, Claims claims) {
        this.requester = requester;
        this.request = request;
        this.claims = claims;
        this.ttlNanos = ownNanos(request.ttl());
    }

    private static long ownNanos(Duration ttl) {
        return ttl.toNanos() / 100 * (100 - DRIFT_PERCENT);
    }

    /// Turns the claim into a hold, after a renewal if most of its TTL is gone. Returns false if it has expired.
    boolean grant(long granted) throws InterruptedException {
        if (age() > ttlNanos / 2) {
            Result unusedResult = Requester.accepted(Exchange.await(renew()));
        }
        synchronized (this) {
            if (state == State.WAITING && age() < ttlNanos) {
                state = State.HELD;
                token = granted;
            }
            return state == State.HELD;
        }
    }

    void endWith(TaskLocks task) {
        TaskLocks.Taken taken = new TaskLocks.Taken(lock(), token(), () -> {
            var unusedReply = release();
        });
        leaveTask = () -> task.remove(taken);
        task.add(taken);
    }

    private synchronized long age() {
        return System.nanoTime() - confirmedAt;
    }

    private synchronized long remaining() {
        return ttlNanos - age();
    }

    void tick(long now) {
        boolean expired;
        boolean due;
        synchronized (this) {
            expired = state == State.HELD && !valid();
            due = isOpen() && !renewing && now - confirmedAt >= ttlNanos / RENEWALS_PER_TTL;
            renewing |= due;
        }
        if (expired) {
            lose("no renewal was confirmed within its TTL of " + ttlNanos / (100 - DRIFT_PERCENT) / 10_000 + " ms");
        } else if (due) {
            var unusedReply = renew();
        }
    }

    private CompletableFuture<Reply> renew() {
        long sentAt = System.nanoTime();
        return requester
                .router()
                .propose(new Command.Renew(request.claim()), false, requester.timeout())
                .thenApply(reply -> {
                    Result result = ((Reply.Decided) reply).result();
                    synchronized (this) {
                        renewing = false;
                        boolean confirmed = result instanceof Result.Granted || result instanceof Result.Behind;
                        // A late confirmation must not make a hold valid again after its holder may have seen it end.
                        if (confirmed && (state == State.WAITING || valid()) && sentAt - confirmedAt > 0) {
                            confirmedAt = sentAt;
                        }
                    }
                    if (result instanceof Result.Gone) {
                        lose("the cluster no longer knows it");
                    }
                    return reply;
                });
    }

    @Override
    public void renew(Duration ttl) throws InterruptedException {
        Command command = new Command.RenewFor(request.claim(), ttl);
        changingTtl.lockInterruptibly();
        try {
            if (unsettled) { // a shorter TTL must not overtake this one
                Exchange.await(requester.router().afterEarlierProposals());
            }
            long before = ttlNanos;
            long sentAt = System.nanoTime();
            // The group may use a shorter TTL before its answer is here, or without an answer.
            if (!countWith(Math.min(before, ownNanos(ttl)), sentAt)) {
                throw notHeld();
            }
            unsettled = true;
            Result result = requester.propose(command);
            unsettled = false;
            if (!(result instanceof Result.Granted)) {
                lose("the cluster no longer knows it");
            }
            synchronized (this) {
                if (!valid()) {
                    throw notHeld();
                }
                ttlNanos = ownNanos(ttl);
                confirmedAt = sentAt;
            }
        } finally {
            changingTtl.unlock();
        }
    }

    /// Changes the TTL so that the deadline does not move later. Returns false if the hold has ended.
    private synchronized boolean countWith(long shorterNanos, long now) {
        if (!valid()) {
            return false;
        }
        confirmedAt = now + Math.min(0, confirmedAt + ttlNanos - now - shorterNanos);
        ttlNanos = shorterNanos;
        return true;
    }

    private CoordinationException notHeld() {
        return new CoordinationException(
                CoordinationException.Kind.NOT_HELD, this + " has ended, so it cannot be renewed; take the lock again");
    }

    private void lose(String why) {
        if (end(State.LOST) == State.HELD) {
            claims.countLoss();
            LOG.warn("the lock '{}' with token {} is lost: {}", lock(), token(), why);
        }
    }

    /// Ends the claim against the holder's will.
    CompletableFuture<Reply> abandon() {
        State unusedBefore = end(State.LOST);
        return released;
    }

    /// Ends a claim whose request may still be on its way. That request can overtake the release, and take the lock for
    /// nobody. So the release is sent again once the group would refuse the request.
    void giveUp() {
        CompletableFuture<?> earlier = requester.router().afterEarlierProposals();
        boolean mayBeOvertaken = !earlier.isDone();
        var unusedReply = release();
        if (mayBeOvertaken) {
            var unusedStage = earlier.thenCompose(_ -> sendRelease());
        }
    }

    private CompletableFuture<Reply> sendRelease() {
        return requester.router().propose(new Command.Release(request.claim()), false, requester.timeout());
    }

    /// Ends the claim without waiting.
    CompletableFuture<Reply> release() {
        State unusedBefore = end(State.CLOSED);
        return released;
    }

    /// Returns the state before.
    private State end(State how) {
        State before;
        synchronized (this) {
            before = state;
            if (!isOpen()) {
                return before;
            }
            state = how;
            if (how == State.LOST) {
                onLost.forEach(Thread::startVirtualThread);
            }
        }
        var unusedStage = sendRelease().thenAccept(reply -> {
            claims.ended(this);
            released.complete(reply);
        });
        return before;
    }

    private boolean isOpen() {
        return state == State.WAITING || state == State.HELD;
    }

    @Override
    public String lock() {
        return request.claim().lock();
    }

    @Override
    public synchronized long token() {
        return token;
    }

    @Override
    public synchronized boolean valid() {
        return state == State.HELD && age() < ttlNanos;
    }

    @Override
    public synchronized void onLost(Runnable action) {
        if (state == State.LOST) {
            Thread.startVirtualThread(action);
        } else {
            onLost.add(action);
        }
    }

    @Override
    public void close() {
        leaveTask.run();
        long remaining = remaining();
        if (remaining <= 0) {
            lose("its TTL had passed when it was closed");
        }
        try {
            release().get(remaining, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("the lock '{}' ends with its TTL", lock(), e);
        }
    }

    @Override
    public String toString() {
        return "the hold of '" + lock() + "' with token " + token();
    }
}
