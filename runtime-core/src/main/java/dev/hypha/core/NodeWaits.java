package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.caller.NodeSearch;
import dev.hypha.core.internal.caller.WaitReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Decides whether a call that no node takes waits for one, and why. The [Dispatcher] does the waiting.
final class NodeWaits {
    private static final long SUCCESSOR_PAUSE_NANOS = 50_000_000;
    private static final long CAPACITY_PAUSE_NANOS = 50_000_000;
    private static final long RESUMPTION_LOOK_NANOS = 10_000_000_000L;
    private static final int CAPACITY_DOUBLINGS_MAX = 5;

    /// About one minute.
    private static final int CHILD_CAPACITY_WAITS_MAX = 55;

    private final NodeBase node;
    private final Destinations destinations;
    private final WorkerWaits workers;

    NodeWaits(NodeBase node, Destinations destinations) {
        this.node = node;
        this.destinations = destinations;
        this.workers = new WorkerWaits(node.id(), node.options().placementTimeout());
    }

    /// Returns why a call waits, or nothing if it may not.
    ///
    /// @param view the number of a view that is not newer than the choice
    Optional<WaitReason> reasonToWait(SpawnedCall<?> call, Choice.NoNode none, long view) {
        return switch (none) {
            case Choice.Later(long seen) -> forExpectedNode(call, seen);
            case Choice.Unable(var why) -> workers.reasonToWait(call, why, view).or(() -> forSuccessor(call, view));
            case Choice.Nowhere(var why) ->
                workers.reasonToWait(call, why, view).or(() -> forSuccessor(call, view));
            case Choice.AllRefused _ -> forSuccessor(call, view);
        };
    }

    private Optional<WaitReason> forExpectedNode(SpawnedCall<?> call, long view) {
        long nanos = nanosLeft(call);
        return nanos > 0
                ? Optional.of(new WaitReason.ExpectedNode(view, nanos))
                : workers.reasonToWait(call, destinations.unplaced(call.call()), view);
    }

    /// A call of a draining or lost node waits for another node, or for the return of that one.
    private Optional<WaitReason> forSuccessor(SpawnedCall<?> call, long view) {
        NodeSearch search = call.known().search();
        boolean hasMoved = call.known().history().lastRun() instanceof Failure.Moved;
        long nanos = hasMoved || search.expectsSuccessor() ? nanosLeft(call) : 0;
        if (nanos <= 0) {
            return Optional.empty();
        }
        if (!hasMoved && search.refusingNodes().isEmpty()) {
            return Optional.of(new WaitReason.ExpectedNode(view, nanos));
        }
        search.nextRound();
        return Optional.of(new WaitReason.Successor(SUCCESSOR_PAUSE_NANOS));
    }

    private long nanosLeft(SpawnedCall<?> call) {
        if (destinations.all().stream().anyMatch(each -> each.isAwaitedFor(call.call()))) {
            call.extras().search().restartWait();
            return RESUMPTION_LOOK_NANOS;
        }
        Duration drain = destinations.drainAhead(call.call());
        return call.extras().search().startOrContinueWait(node.options().placementTimeout(), drain);
    }

    /// A call that all nodes have refused waits if one has promised it capacity or a child process. A nested call
    /// stops waiting for capacity at last, because its own ancestors may hold the memory that it needs. A call with
    /// a deadline stops waiting for a process in time to report the cause.
    static Optional<WaitReason> forCapacity(SpawnedCall<?> call) {
        int waits = call.known().waits().capacityWaits();
        NodeSearch search = call.known().search();
        boolean awaitsRoom =
                search.expectsCapacity() && (call.parentExecution() == null || waits < CHILD_CAPACITY_WAITS_MAX);
        boolean awaitsProcess = search.expectsChild() && !call.known().hasUsedHalfOfItsTime();
        if (!(awaitsRoom || awaitsProcess) || call.call().placement().rejecting()) {
            return Optional.empty();
        }
        long pause = CAPACITY_PAUSE_NANOS << Math.min(waits, CAPACITY_DOUBLINGS_MAX);
        return Optional.of(new WaitReason.Capacity(ThreadLocalRandom.current().nextLong(pause / 2, pause)));
    }
}
