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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;

/// One claim to a lock: first a waiter, then its [Hold].
final class LockClaim implements Hold {
    private static final Logger LOG = NodeLog.of(Hold.class);
    private static final CompletableFuture<?> NOW = CompletableFuture.completedFuture(true);

    private final Requester requester;
    private final Command.Acquire request;
    private final Claims claims;
    private final LeaseTime time;
    private final ReentrantLock changingTtl = new ReentrantLock();
    private final HoldUsers users = new HoldUsers();
    private final HoldActions actions = new HoldActions(users);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private State state = State.ASKING;
    private long token;

    /// Whether a change of the TTL may still be on its way. Guarded by `changingTtl`.
    private boolean unsettled;

    private boolean renewing;

    /// Whether its holder was told that renewals fail. It is not renewed again, so that the notice holds.
    private boolean isRunningOut;

    /// Whether its candidacy was closed, which has interrupted its holder.
    private boolean isResigning;

    /// Whether it ends as soon as its notices are over.
    private boolean isAbandoned;

    private volatile Runnable leaveTask = () -> {};

    private enum State {
        /// Its request has no answer yet, so a renewal could overtake it.
        ASKING,
        WAITING,
        HELD,
        /// Its holder was told that it is lost. It stays taken while the holder stops.
        STOPPING,
        LOST,
        CLOSED
    }

    LockClaim(Requester requester, Command.Acquire request, Claims claims) {
        this.requester = requester;
        this.request = request;
        this.claims = claims;
        this.time = new LeaseTime(request.ttl());
    }

    /// Records that the group knows the claim.
    synchronized void queued() {
        if (state == State.ASKING) {
            state = State.WAITING;
        }
    }

    /// Turns the claim into a hold, after a renewal if most of its TTL is gone. Returns false if it has expired.
    boolean grant(long granted) throws InterruptedException {
        if (isHalfOver()) {
            Result unusedResult = Requester.accepted(Exchange.await(renew()));
        }
        synchronized (this) {
            if (state == State.WAITING && !time.isOver()) {
                state = State.HELD;
                token = granted;
            }
            return state == State.HELD;
        }
    }

    void endWith(TaskLocks task) {
        TaskLocks.Taken taken = new TaskLocks.Taken(lock(), token(), () -> {
            if (task.isAbandoned()) {
                abandon();
            } else {
                var _ = end(State.CLOSED);
            }
        });
        leaveTask = () -> task.remove(taken);
        task.add(taken);
    }

    private synchronized boolean isHalfOver() {
        return time.isHalfOver();
    }

    private synchronized long remaining() {
        return time.remainingNanos();
    }

    private synchronized Duration ttl() {
        return time.ttl();
    }

    /// Returns whether a renewal is due. It must be followed by [#renew()] or [#renewed].
    boolean tick(long now) {
        boolean expired;
        boolean isOver;
        boolean runsOut;
        boolean due;
        synchronized (this) {
            expired = isGranted() && time.isOver();
            isOver = isAbandoned && !actions.hasNoticeLeft();
            runsOut = isGranted() && actions.giveDueNotices(time.noticeNanos()) && !isRunningOut;
            isRunningOut |= runsOut;
            due = (state == State.WAITING || isGranted()) && !renewing && !isRunningOut && time.isRenewalDue(now);
            renewing |= due;
        }
        if (expired) {
            lose("no renewal was confirmed within its TTL of " + ttl().toMillis() + " ms");
        } else if (isOver) {
            var _ = end(State.LOST);
        } else if (runsOut) {
            LOG.warn("the holder of the lock '{}' is notified to stop: no renewal was confirmed in time", name());
        }
        return due && !expired && !isOver;
    }

    CompletableFuture<Reply> renew() {
        long sentAt = System.nanoTime();
        return requester
                .router()
                .propose(new Command.Renew(request.claim()), false, requester.timeout())
                .thenApply(reply -> {
                    renewed(((Reply.Decided) reply).result(), sentAt);
                    return reply;
                });
    }

    /// Takes the answer to a renewal.
    void renewed(Result result, long sentAt) {
        synchronized (this) {
            renewing = false;
            boolean confirmed = result instanceof Result.Granted
                    || result instanceof Result.Behind
                    || result instanceof Result.Done;
            // A late confirmation must not make a hold valid again after its holder may have seen it end.
            if (confirmed && (state == State.WAITING || isTaken())) {
                time.renewed(sentAt);
            }
        }
        if (result instanceof Result.Gone) {
            lose("the cluster no longer knows it");
        }
    }

    Requester requester() {
        return requester;
    }

    Command.Claim claim() {
        return request.claim();
    }

    @Override
    public void renew(Duration ttl) throws InterruptedException {
        Command command = new Command.RenewFor(request.claim(), ttl);
        changingTtl.lockInterruptibly();
        try {
            if (unsettled) { // a shorter TTL must not overtake this one
                Exchange.await(requester.router().afterEarlierProposals());
            }
            long sentAt = System.nanoTime();
            synchronized (this) {
                checkNotice(actions.longestNotice(), ttl);
                if (!valid() || isRunningOut) {
                    throw notHeld();
                }
                time.changing(ttl, sentAt);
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
                time.changed(ttl, sentAt);
            }
        } finally {
            changingTtl.unlock();
        }
    }

    private CoordinationException notHeld() {
        return new CoordinationException(
                CoordinationException.Kind.NOT_HELD, this + " has ended, so it cannot be renewed; take the lock again");
    }

    private void lose(String why) {
        State before = end(State.LOST);
        if (before == State.HELD || before == State.STOPPING) {
            claims.countLoss();
            synchronized (this) {
                LOG.warn("the lock '{}' with token {} is lost: {}", name(), token, why);
            }
        }
    }

    /// Tells the holder that the runtime closes. One that wants no notice learns it as a loss.
    synchronized void askToStop() {
        if (state == State.HELD && actions.longestNotice().isZero()) {
            state = State.STOPPING;
            actions.lost();
        } else if (state == State.HELD && !isResigning) {
            actions.giveAllNotices();
        }
    }

    /// Records that its candidacy is closed. A second interrupt would break its last writes.
    synchronized void resigning() {
        isResigning = true;
    }

    /// Whether its holder stops already, and can still write meanwhile.
    synchronized boolean resignsInOrder() {
        return isResigning && isTaken();
    }

    /// Whether its holder may still work under it.
    boolean isInUse(Predicate<Thread> canGoOn) {
        List<Thread> threads;
        synchronized (this) {
            if (!isGranted() || actions.longestNotice().isPositive()) {
                return isGranted();
            }
            threads = users.threads();
        }
        return threads.stream().anyMatch(canGoOn);
    }

    /// Ends a hold against its holder's will, after the notice that it has asked for.
    void abandon() {
        synchronized (this) {
            if (!isGranted()) {
                return;
            } else if (state == State.HELD) {
                actions.giveAllNotices();
                isAbandoned = actions.hasNoticeLeft();
            }
            if (isAbandoned) {
                return;
            }
        }
        drop();
    }

    /// Ends the claim now, against its holder's will.
    void drop() {
        var _ = end(State.LOST);
    }

    /// Ends a claim whose request may still be on its way. That request can overtake the release, and take the lock for
    /// nobody. So the release is sent again once the group would refuse the request.
    void giveUp() {
        CompletableFuture<?> earlier = requester.router().afterEarlierProposals();
        if (!earlier.isDone()) {
            var _ = sendRelease(earlier);
        }
        var _ = end(State.CLOSED);
    }

    private CompletableFuture<?> sendRelease(CompletableFuture<?> after) {
        Duration ttl;
        synchronized (this) {
            ttl = time.longestTtl();
        }
        return claims.releases().add(requester, request.claim(), ttl, after);
    }

    /// Returns the state before.
    private State end(State how) {
        State before;
        synchronized (this) {
            before = state;
            if (state == State.LOST || state == State.CLOSED) {
                return before;
            }
            state = how;
            if (how == State.LOST) {
                actions.lost();
            }
        }
        CompletableFuture<?> release = before == State.HELD || before == State.STOPPING
                ? claims.releases().addHold(requester, request.claim())
                : sendRelease(NOW);
        var _ = release.whenComplete((_, _) -> released.complete(true));
        claims.ended(this);
        return before;
    }

    synchronized boolean isGranted() {
        return state == State.HELD || state == State.STOPPING;
    }

    /// Whether no other claim can have the lock.
    synchronized boolean isTaken() {
        return isGranted() && !time.isOver();
    }

    /// Whether the holder was told that it is about to lose the lock.
    synchronized boolean isRunningOut() {
        return isRunningOut;
    }

    String name() {
        return request.claim().lock();
    }

    @Override
    public synchronized String lock() {
        users.addCurrent();
        return name();
    }

    @Override
    public synchronized long token() {
        users.addCurrent();
        return token;
    }

    @Override
    public synchronized boolean valid() {
        users.addCurrent();
        return state == State.HELD && !time.isOver();
    }

    @Override
    public synchronized void onLost(Runnable action) {
        users.addCurrent();
        actions.onLost(action);
    }

    @Override
    public synchronized void beforeLoss(Duration notice, Runnable action) {
        if (!notice.isPositive()) {
            throw new IllegalArgumentException("the notice for a lock must be positive, was " + notice);
        }
        checkNotice(notice, ttl());
        if (state != State.CLOSED) {
            actions.beforeLoss(notice, action);
        }
    }

    /// With more, a renewal that is only a little late would end the hold.
    private void checkNotice(Duration notice, Duration ttl) {
        if (notice.multipliedBy(2).compareTo(ttl) > 0) {
            throw new IllegalArgumentException(
                    "a notice of " + notice.toMillis() + " ms needs twice that as the TTL, and the lock '" + name()
                            + "' has " + ttl.toMillis() + " ms; use a longer TTL");
        }
    }

    @Override
    public void close() {
        leaveTask.run();
        long remaining = remaining();
        if (remaining <= 0) {
            lose("its TTL had passed when it was closed");
        }
        var _ = end(State.CLOSED);
        try {
            released.get(remaining, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("the lock '{}' ends with its TTL", name(), e);
        }
    }

    @Override
    public synchronized String toString() {
        return "the hold of '" + name() + "' with token " + token;
    }
}
