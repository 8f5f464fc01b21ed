package dev.hypha.core;

import dev.hypha.core.internal.frames.Demands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The named resources of a node, and the calls that hold them or wait for them. Only this node grants them, so that
/// they are never granted twice, however many callers there are.
///
/// Calls wait by priority, then in the order of their arrival. A call may overtake waiting ones only if it requires
/// none of their resources, so that small calls cannot starve large ones. So each resource has a queue, and only a call
/// that is first in all of its queues can receive anything: no operation looks at the calls behind it. A call receives
/// its resources before its slot at the [Gate].
final class Reservations {
    private final Map<String, Resource> resources = new HashMap<>();
    private final int queueLimit;
    /// Receives calls that have waited and now hold their resources.
    private final Consumer<Execution> granting;

    private final Map<Execution, Ticket> waiting = new LinkedHashMap<>();
    private long arrivals;
    private long examined;

    private static final class Resource {
        final long total;
        final NavigableSet<Ticket> queue = new TreeSet<>();
        final Set<Execution> holders = new LinkedHashSet<>();
        long free;

        Resource(long total) {
            this.total = total;
            this.free = total;
        }
    }

    private record Ticket(Execution execution, Map<String, Long> wanted, int priority, long arrival)
            implements Comparable<Ticket> {
        @Override
        public int compareTo(Ticket other) {
            int byPriority = Integer.compare(other.priority, priority);
            return byPriority != 0 ? byPriority : Long.compare(arrival, other.arrival);
        }
    }

    Reservations(Map<String, Long> total, int queueLimit, Consumer<Execution> granting) {
        total.forEach((name, amount) -> resources.put(name, new Resource(amount)));
        this.queueLimit = queueLimit;
        this.granting = granting;
    }

    /// Returns a resource of which the call requires more than the node has in total, or null.
    @Nullable
    String missing(Demands demands) {
        for (var each : demands.resources().entrySet()) {
            @Nullable Resource resource = resources.get(each.getKey());
            if (resource == null || resource.total < each.getValue()) {
                return each.getKey();
            }
        }
        return null;
    }

    private Resource resource(String name) {
        return Objects.requireNonNull(resources.get(name), name);
    }

    /// Requests the resources of a call. None of them may be [#missing].
    ///
    /// @return RUN if the call has them, WAIT if it will receive them later, FULL if it does not want to wait
    ///     or cannot
    synchronized Gate.Entry enter(Execution execution, Demands demands, int priority) {
        Ticket ticket = new Ticket(execution, demands.resources(), priority, ++arrivals);
        if (isDue(ticket)) {
            take(ticket);
            return Gate.Entry.RUN;
        }
        if (demands.rejecting() || waiting.size() >= queueLimit) {
            return Gate.Entry.FULL;
        }
        waiting.put(execution, ticket);
        ticket.wanted.keySet().forEach(name -> resource(name).queue.add(ticket));
        execution.setBits(Lifecycle.RESERVING);
        return Gate.Entry.WAIT;
    }

    /// Gives back the resources of a call that has ended, whether or not it has run.
    void leave(Execution holder) {
        Map<String, Long> held = holder.demands().resources();
        List<Execution> granted;
        synchronized (this) {
            held.forEach((name, amount) -> {
                resource(name).free += amount;
                resource(name).holders.remove(holder);
            });
            holder.node.taskEvents().tell(TaskEvent.Kind.RESOURCES_RELEASED, holder, null);
            granted = grant(held.keySet());
        }
        granted.forEach(granting);
    }

    /// Removes a waiting call.
    ///
    /// @return true if the call still waited; the caller of this method must then end it
    boolean remove(Execution execution) {
        List<Execution> granted;
        synchronized (this) {
            @Nullable Ticket ticket = waiting.get(execution);
            if (ticket == null) {
                return false;
            }
            dequeue(ticket);
            granted = grant(ticket.wanted.keySet()); // it may have blocked others
        }
        granted.forEach(granting);
        return true;
    }

    /// Grants resources to the calls whose turn has come, after a change of some resources.
    private List<Execution> grant(Set<String> changed) {
        List<Execution> granted = new ArrayList<>();
        Deque<String> names = new ArrayDeque<>(changed);
        while (!names.isEmpty()) {
            NavigableSet<Ticket> queue = resource(names.remove()).queue;
            if (!queue.isEmpty() && isDue(queue.first())) {
                Ticket next = queue.first();
                dequeue(next);
                take(next);
                granted.add(next.execution);
                names.addAll(next.wanted.keySet());
            }
        }
        return granted;
    }

    /// Whether all resources of a ticket are free, and no ticket before it waits for one of them.
    private boolean isDue(Ticket ticket) {
        examined++;
        for (var each : ticket.wanted.entrySet()) {
            Resource resource = resource(each.getKey());
            if (resource.free < each.getValue() || resource.queue.lower(ticket) != null) {
                return false;
            }
        }
        return true;
    }

    private void take(Ticket ticket) {
        ticket.wanted.forEach((name, amount) -> {
            resource(name).free -= amount;
            resource(name).holders.add(ticket.execution);
        });
        ticket.execution.setBits(Lifecycle.RESERVED);
        ticket.execution.node.taskEvents().tell(TaskEvent.Kind.RESOURCES_TAKEN, ticket.execution, null);
    }

    private void dequeue(Ticket ticket) {
        waiting.remove(ticket.execution);
        ticket.wanted.keySet().forEach(name -> resource(name).queue.remove(ticket));
        ticket.execution.clearBits(Lifecycle.RESERVING);
    }

    // ---- reading

    /// The number of calls that wait.
    synchronized int queued() {
        return waiting.size();
    }

    /// The calls that have waited longest.
    synchronized List<Execution> waiting(int most) {
        return waiting.keySet().stream().limit(most).toList();
    }

    /// Whether a new call would receive its resources immediately.
    synchronized boolean fits(Map<String, Long> wanted) {
        return wanted.entrySet().stream().allMatch(each -> {
            @Nullable Resource resource = resources.get(each.getKey());
            return resource != null && resource.free >= each.getValue() && resource.queue.isEmpty();
        });
    }

    /// The free amount of a resource for which a call waits.
    synchronized long free(String name) {
        return resource(name).free;
    }

    /// The calls that hold some of a resource, the oldest first.
    synchronized List<Execution> holders(String name) {
        return List.copyOf(resource(name).holders);
    }

    /// The next call of each resource for which calls wait.
    synchronized Map<String, Execution> nextInLine() {
        Map<String, Execution> next = new HashMap<>();
        resources.forEach((name, resource) -> {
            if (!resource.queue.isEmpty()) {
                next.put(name, resource.queue.first().execution);
            }
        });
        return next;
    }

    /// How often a call was checked for its turn. Tests compare this with the number of calls.
    synchronized long examined() {
        return examined;
    }
}
