package dev.hypha.simulation.scenario;

import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import dev.hypha.testkit.internal.mix.CallHistory;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// When and where each trouble has happened, and so which calls it excuses.
///
/// A trouble touches a call that had not ended when it began, that was spawned before the cluster recovered, and
/// that may have been on its node. It also touches the ancestors and descendants of that call.
final class Incidents {
    /// These change where calls can go, so they touch calls on any node.
    private static final Set<Trouble> CLUSTER_WIDE = EnumSet.of(Trouble.NO_WORKER, Trouble.FULL_NODE);

    private final List<Incident> all = new ArrayList<>();
    private final List<Incident> resumable = new ArrayList<>();
    private long recoveredNanos = Long.MAX_VALUE;

    private record Incident(Trouble trouble, String node, long fromNanos) {}

    /// Notes troubles of a process that begin now.
    void add(String process, Trouble... troubles) {
        for (Trouble each : troubles) {
            addSince(System.nanoTime(), process, each);
        }
    }

    void addSince(long nanos, String process, Trouble trouble) {
        all.add(new Incident(trouble, NodeProcess.nodeName(process), nanos));
        countResumable();
    }

    /// Notes breaks that a grace hides.
    void addResumable(String process) {
        resumable.add(new Incident(Trouble.BROKEN_CONNECTION, NodeProcess.nodeName(process), System.nanoTime()));
        countResumable();
    }

    /// A connection cannot resume while the network is silent, or after one of its nodes has closed.
    private void countResumable() {
        if (has(Trouble.SILENCE) || has(Trouble.CLOSED_CALLER)) {
            all.addAll(resumable);
            resumable.clear();
        }
    }

    /// Ends the troubles so far. Only nodes that are too small stay so.
    void recoveredAt(long nanos) {
        recoveredNanos = nanos;
    }

    boolean has(Trouble trouble) {
        return all.stream().anyMatch(each -> each.trouble == trouble);
    }

    /// Returns the troubles of any node during the life of a call.
    Set<Trouble> during(CallHistory call) {
        Set<Trouble> found = EnumSet.noneOf(Trouble.class);
        all.stream().filter(each -> overlaps(each, call)).forEach(each -> found.add(each.trouble));
        return found;
    }

    /// Whether a connection was interrupted during the life of a call. That loses nothing, but takes time.
    boolean interrupted(CallHistory call) {
        return resumable.stream().anyMatch(each -> overlaps(each, call));
    }

    /// Returns the troubles that have touched one of the calls.
    Set<Trouble> touching(CallHistory call, Collection<CallHistory> calls) {
        Set<Trouble> found = EnumSet.noneOf(Trouble.class);
        for (CallHistory relative : calls) {
            if (relative.plan().isWithin(call.plan()) || call.plan().isWithin(relative.plan())) {
                all.stream()
                        .filter(each -> overlaps(each, relative) && reaches(each, relative))
                        .forEach(each -> found.add(each.trouble));
            }
        }
        return found;
    }

    private boolean overlaps(Incident incident, CallHistory call) {
        boolean wasOver = incident.trouble != Trouble.FULL_NODE
                && incident.fromNanos < recoveredNanos
                && recoveredNanos <= call.events().getFirst().nanos();
        return !wasOver
                && (!hasEnded(call)
                        || incident.fromNanos <= call.events().getLast().nanos());
    }

    private static boolean hasEnded(CallHistory call) {
        List<CallEvent> spawns = call.all(Kind.SPAWNED);
        return !spawns.isEmpty()
                && spawns.stream().noneMatch(each -> call.outcomes(each).isEmpty())
                && call.all(Kind.STARTED).size() == call.all(Kind.ENDED).size();
    }

    private static boolean reaches(Incident incident, CallHistory call) {
        return CLUSTER_WIDE.contains(incident.trouble)
                || !showsItsNodes(call)
                || call.events().stream()
                        .anyMatch(each -> NodeProcess.nodeName(each.node()).equals(incident.node));
    }

    /// An attempt that has not started leaves no event on its node. Keys and detached calls depend on all workers.
    private static boolean showsItsNodes(CallHistory call) {
        Plan plan = call.plan();
        List<CallEvent> starts = call.all(Kind.STARTED);
        if (starts.isEmpty() || plan.has(Feature.KEYS) || plan.has(Feature.DETACHED)) {
            return false;
        }
        return !plan.has(Feature.RETRIES)
                || (!call.all(Kind.SUCCEEDED).isEmpty() && starts.getLast().attempt() == starts.size());
    }
}
