package dev.hypha.core.internal.caller;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.spi.internal.Launcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
/// What has become of the earlier attempts of a spawned call. Only the thread that ends an attempt changes it. Any
/// thread may read it, so its collections are replaced, not changed.

public final class AttemptHistory {
    /// Callers skip a node that lacks a program at once, so even many such nodes cost a call only a few attempts.
    private static final int FAULTS_OF_NODES_MAX = 10;

    private static final int LIMITS_MET_MAX = 3;

    private int attempt = 1;
    private int moves;
    private volatile @Nullable Failure lastRun;
    private volatile Set<NodeId> failedNodes = Set.of();
    private volatile List<NodeId> lostNodes = List.of();
    private volatile List<CutOff> cutOffs = List.of();
    private volatile @Nullable NewWorker newWorker;
    private volatile boolean isResent;
    private int faultsOfNodes;

    /// Set by the thread that receives a checkpoint.
    private volatile boolean hasProgressed;

    /// An attempt whose worker was taken away.
    private record CutOff(NodeId worker, long startedNanos, long ranNanos) {}

    private record NewWorker(int attempt, long sinceNanos) {}

    /// Continues the count of a library that has stored the call.
    public void resumeAt(int storedAttempt) {
        attempt = storedAttempt;
    }

    /// Begins the next attempt, which uses up a retry.
    public void retried() {
        attempt++;
    }

    /// Begins the next attempt without using up a retry, as after a drain.
    void moved() {
        moves++;
        attempt++;
    }

    void ran(Failure ended) {
        lastRun = ended;
    }

    void resent() {
        isResent = true;
    }

    /// The number of the current attempt, from 1.
    public int attempt() {
        return attempt;
    }

    /// The number of attempts that count for the retry policy.
    public int countedAttempts() {
        return attempt - moves;
    }

    public int moves() {
        return moves;
    }

    /// How the last attempt ended that may have run.
    public @Nullable Failure lastRun() {
        return lastRun;
    }

    /// Whether this detached call was sent again to a node that may have run it. No other node may get it then.
    public boolean isResent() {
        return isResent;
    }

    public Set<NodeId> failedNodes() {
        return failedNodes;
    }

    /// Records the node of a failed attempt. A second failure on one node begins a new round over all nodes.
    public void failedAt(NodeId node) {
        Set<NodeId> all = new HashSet<>(failedNodes.contains(node) ? Set.of() : failedNodes);
        all.add(node);
        failedNodes = all;
    }

    /// Notes that the current attempt has got further than the ones before it.
    void progressed() {
        hasProgressed = true;
        cutOffs = List.of();
    }

    /// Counts a failure that its node is to blame for, and returns whether the call may go on without an attempt.
    public boolean excuseFaultOfNode() {
        return ++faultsOfNodes <= FAULTS_OF_NODES_MAX;
    }

    /// Records that a worker of `hypha run` was taken from an attempt. A limit is known only after the end of its
    /// worker, so the earlier attempts decide.
    ///
    /// @return the limit, if it has ended two attempts that had a whole worker, and this one has run about as long
    public Optional<String> cutOff(NodeId worker, long ranNanos, Launcher run) {
        long now = System.nanoTime();
        List<Launcher.Limit> whole = new ArrayList<>();
        for (CutOff each : cutOffs) {
            run.limitThatEnded(each.worker, each.startedNanos).ifPresent(limit -> {
                newWorker = new NewWorker(attempt + 1, now);
                if (limit.hadWholeWorker() && ranNanos >= each.ranNanos / 2) {
                    whole.add(limit);
                }
            });
        }
        cutOffs = Stream.concat(cutOffs.stream(), Stream.of(new CutOff(worker, now - ranNanos, ranNanos)))
                .toList();
        return whole.size() + 1 >= LIMITS_MET_MAX ? Optional.of(whole.getLast().text()) : Optional.empty();
    }

    /// The time after which the worker of this attempt must have started, if the rest of an older one's job has
    /// been too short for the call.
    public OptionalLong needsWorkerSince() {
        @Nullable NewWorker needed = newWorker;
        return needed != null && needed.attempt == attempt ? OptionalLong.of(needed.sinceNanos) : OptionalLong.empty();
    }

    /// Counts a lost node against the call, unless the call has made progress since the last one. Then it is not what
    /// ends nodes, and the earlier ones do not count either.
    public void lostWith(NodeId lost) {
        lostNodes = hasProgressed
                ? List.of()
                : Stream.concat(lostNodes.stream(), Stream.of(lost)).distinct().toList();
        hasProgressed = false;
    }

    public List<NodeId> lostNodes() {
        return lostNodes;
    }

    /// The failure of a call that no node accepts any more. If an earlier attempt may have run, this is the
    /// failure of that attempt, whatever the reason of the refusal.
    public Failure whenUnplaced(Failure refusal) {
        @Nullable Failure ran = lastRun;
        return ran == null || (ran instanceof Failure.Threw && refusal.code().equals(UnitOffers.MISSING))
                ? refusal
                : ran;
    }

    /// The outcome of a call that an event ends. It never denies that an attempt may have run.
    ///
    /// @param state the state that the event replaces
    /// @param failure what has happened to the last attempt
    public Failure outcome(CallerState.Event event, long state, Failure failure, Duration timeout) {
        @Nullable Failure ran = lastRun;
        if (ran != null) {
            return afterRun(ran, failure, timeout);
        }
        if (event == CallerState.Event.EXPIRE && CallerState.mayHaveRun(state)) {
            return new Failure.TimedOut(Failure.TimedOut.Phase.RUNNING, timeout);
        }
        if (event == CallerState.Event.EXPIRE && CallerState.isQueued(state)) {
            return new Failure.TimedOut(Failure.TimedOut.Phase.QUEUED, timeout);
        }
        return failure;
    }

    private Failure afterRun(Failure ran, Failure failure, Duration timeout) {
        return switch (failure) {
            case Failure.TimedOut late when !late.exceededTimeLimit() -> Failure.TimedOut.after(ran, timeout);
            case Failure _ when failure.mayHaveRun() -> failure;
            case Failure.Cancelled _ -> new Failure.Cancelled(true, false);
            case Failure.Incompatible _, Failure.Denied _ ->
                new Failure.Incompatible(
                        failure.code(),
                        "the call cannot be retried, because " + failure.message() + ". Its last attempt: "
                                + ran.message(),
                        true);
            default -> ran;
        };
    }
}
