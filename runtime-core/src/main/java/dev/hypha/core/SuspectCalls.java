package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.NodeId;
import dev.hypha.core.internal.caller.RetryDecision;
import dev.hypha.core.internal.scheduling.SuspectGroup;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Places calls apart that have lost a node together, if the next lost node would end them as `Poisoned`. Then it ends
/// only the call that is the cause. [SuspectGroup] has the rule. Thread-safe.
final class SuspectCalls {
    static final long PERIOD_MILLIS = 500;

    /// By the node that the calls have lost last.
    @GuardedBy("this")
    private final Map<NodeId, Group> groups = new HashMap<>();

    @GuardedBy("this")
    private final Map<SpawnedCall<?>, Place> places = new HashMap<>();

    private static final class Group {
        final SuspectGroup<NodeId> nodes = new SuspectGroup<>(System.nanoTime());
        final SequencedSet<SpawnedCall<?>> waiting = new LinkedHashSet<>();
        boolean wasEmpty;
    }

    private record Place(Group group, NodeId node) {}

    static boolean isSuspect(SpawnedCall<?> call) {
        return call.known().history().lostNodes().size() >= RetryDecision.LOST_NODES_MAX - 1;
    }

    /// Chooses a node for a suspect call. One that has used half of its time does not wait any longer.
    ///
    /// @param choosing chooses a node apart from the given ones, or returns null
    /// @return null if the call has to wait
    synchronized @Nullable Destination place(
            SpawnedCall<?> call, Function<Set<NodeId>, @Nullable Destination> choosing) {
        long now = System.nanoTime();
        Group group = groupOf(call);
        unplace(call);
        @Nullable Destination chosen = choosing.apply(group.nodes.occupied(now));
        if (chosen == null && call.known().hasUsedHalfOfItsTime()) {
            chosen = choosing.apply(Set.of());
        }
        if (chosen != null && !call.isDone()) {
            places.put(call, new Place(group, chosen.info().id()));
            group.nodes.placed(chosen.info().id());
        }
        return chosen;
    }

    @GuardedBy("this")
    private Group groupOf(SpawnedCall<?> call) {
        Group group = groups.computeIfAbsent(call.known().history().lostNodes().getLast(), _ -> new Group());
        group.wasEmpty = false;
        return group;
    }

    /// Keeps a pending call until another one of its group has ended, or until the next period.
    synchronized void await(SpawnedCall<?> call) {
        groupOf(call).waiting.add(call);
    }

    /// Frees the node of a call whose attempt has ended.
    void ended(SpawnedCall<?> call) {
        if (isSuspect(call)) {
            unplace(call);
        }
    }

    private synchronized void unplace(SpawnedCall<?> call) {
        @Nullable Place place = places.remove(call);
        if (place != null) {
            place.group.nodes.ended(place.node);
            if (!place.group.waiting.isEmpty()) {
                place.group.waiting.removeFirst().wake();
            }
        }
    }

    /// Lets the waiting calls try again, as nodes may have joined, and time has passed.
    synchronized void look() {
        groups.values().removeIf(each -> each.wasEmpty);
        for (Group each : groups.values()) {
            each.wasEmpty = each.waiting.isEmpty() && each.nodes.isEmpty();
            while (!each.waiting.isEmpty()) {
                each.waiting.getFirst().wake();
                each.waiting.removeFirst();
            }
        }
    }
}
