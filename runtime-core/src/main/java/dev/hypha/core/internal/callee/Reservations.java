package dev.hypha.core.internal.callee;

import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.spi.NeedResources;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The named resources of a node, and the calls that hold them or wait for them. Only this node grants them, so that
/// they are never granted twice, however many callers there are.
///
/// Calls wait by priority, then in the order of their arrival. A call may overtake waiting ones only if it requires
/// none of their resources, so that small calls cannot starve large ones. So each resource has a queue, and only a call
/// that is first in all of its queues can receive anything: no operation looks at the calls behind it. A call receives
/// its resources before its slot at the [Gate].
///
/// The declared needs of calls are resources too ([NeedResources]), with these differences:
/// - Processors are only compared with the total, because the scheduler hands them out.
/// - The limit of a function exists only while calls hold it or wait for it. A call passes it before it queues for
///   anything else, so that the backlog of a limited function does not keep others from free memory.
/// - Children stand before other calls of their priority. Otherwise a small child would wait behind the next large
///   parent of a batch, which waits for the memory of that child's parent.
/// - The memory of a child process stays with its class for a while: see [ProcessTurns].
///
/// @param <C> the type that represents calls
public final class Reservations<C extends QueuedCall> {
    private final Map<String, Long> totals;
    private final Map<String, Resource> resources = new HashMap<>();
    private final int queueLimit;
    /// Receives calls that have waited and now hold their resources.
    private final Consumer<C> granting;

    private final Map<C, Ticket<C>> waiting = new LinkedHashMap<>();
    private final ProcessTurns<C> turns = new ProcessTurns<>();
    private long arrivals;
    private long examined;

    private final class Resource {
        final boolean isLimit;
        final NavigableSet<Ticket<C>> queue = new TreeSet<>();
        final Set<C> holders = new LinkedHashSet<>();
        long free;

        Resource(boolean isLimit, long total) {
            this.isLimit = isLimit;
            this.free = total;
        }

        boolean hasFree(long amount) {
            return isLimit ? holders.size() < amount : free >= amount;
        }

        void take(C holder, long amount) {
            holders.add(holder);
            free -= isLimit ? 0 : amount;
        }

        void giveBack(C holder, long amount) {
            holders.remove(holder);
            free += isLimit ? 0 : amount;
        }
    }

    private record Ticket<C>(C execution, Map<String, Long> wanted, int priority, boolean early, long arrival)
            implements Comparable<Ticket<C>> {
        /// The same place in the queues of other resources.
        Ticket<C> wanting(Map<String, Long> others) {
            return new Ticket<>(execution, others, priority, early, arrival);
        }

        @Override
        public int compareTo(Ticket<C> other) {
            int byPriority = Integer.compare(other.priority, priority);
            if (byPriority != 0) {
                return byPriority;
            }
            return early != other.early ? Boolean.compare(other.early, early) : Long.compare(arrival, other.arrival);
        }
    }

    public Reservations(Map<String, Long> total, int queueLimit, Consumer<C> granting) {
        this.totals = total;
        totals.forEach((name, amount) -> resources.put(name, new Resource(false, amount)));
        this.queueLimit = queueLimit;
        this.granting = granting;
    }

    /// Returns a resource of which the call requires more than the node has in total, or null.
    @Nullable
    public String missing(Demands demands) {
        for (var each : demands.resources().entrySet()) {
            if (!NeedResources.isLimit(each.getKey()) && totals.getOrDefault(each.getKey(), 0L) < each.getValue()) {
                return each.getKey();
            }
        }
        return null;
    }

    private Resource resource(String name) {
        return NeedResources.isLimit(name)
                ? resources.computeIfAbsent(name, _ -> new Resource(true, 0))
                : Objects.requireNonNull(resources.get(name), name);
    }

    /// Callers choose the names of limits, so they must not pile up.
    private void forgetUnusedLimits(Set<String> names) {
        for (String name : names) {
            Resource resource = resource(name);
            if (resource.isLimit && resource.holders.isEmpty() && resource.queue.isEmpty()) {
                resources.remove(name);
            }
        }
    }

    /// The resources that a call holds here.
    private static Map<String, Long> reservedOf(Demands demands) {
        return without(demands.resources(), NeedResources.PROCESSORS::equals);
    }

    private static Map<String, Long> without(Map<String, Long> amounts, Predicate<String> names) {
        if (amounts.keySet().stream().noneMatch(names)) {
            return amounts;
        }
        Map<String, Long> others = new HashMap<>(amounts);
        others.keySet().removeIf(names);
        return others;
    }

    private static Map<String, Long> limitsIn(Map<String, Long> amounts) {
        return without(amounts, name -> !NeedResources.isLimit(name));
    }

    /// Requests the resources of a call. None of them may be [#missing].
    ///
    /// @return RUN if the call has them, WAIT if it will receive them later, FULL if it does not want to wait
    ///     or cannot
    public synchronized Gate.Entry enter(C execution, Demands demands, int priority) {
        Map<String, Long> wanted = reservedOf(demands);
        if (wanted.isEmpty()) {
            return Gate.Entry.RUN;
        }
        boolean early = wanted.keySet().stream().anyMatch(NeedResources::isNeed) && execution.isChild();
        Ticket<C> ticket = new Ticket<>(execution, wanted, priority, early, ++arrivals);
        if (isDue(ticket)) {
            take(ticket);
            return Gate.Entry.RUN;
        }
        if (demands.rejecting() || waiting.size() >= queueLimit) {
            forgetUnusedLimits(wanted.keySet());
            return Gate.Entry.FULL;
        }
        Ticket<C> atLimit = ticket.wanting(limitsIn(wanted));
        if (atLimit.wanted.isEmpty()) {
            enqueue(ticket);
        } else if (isDue(atLimit)) {
            passLimit(atLimit, without(wanted, NeedResources::isLimit));
        } else {
            enqueue(atLimit);
        }
        execution.state().waitFor(Wait.RESOURCES);
        return Gate.Entry.WAIT;
    }

    /// Gives back the resources of a call that has ended, whether or not it has run.
    public void leave(C holder) {
        Map<String, Long> held = reservedOf(holder.demands());
        List<C> granted;
        synchronized (this) {
            held.forEach((name, amount) -> resource(name).giveBack(holder, amount));
            holder.resourcesChanged(false);
            granted = passOn(holder, held.keySet());
        }
        granted.forEach(granting);
    }

    /// Grants what a call has given back, first to the call that can take over its child process.
    private List<C> passOn(C holder, Set<String> freed) {
        @Nullable C heir = turns.pass(holder, this::mayTakeOver, System.nanoTime());
        if (heir == null) {
            return grant(freed);
        }
        Ticket<C> whole = withAllItLacks(heir);
        dequeue(Objects.requireNonNull(waiting.get(heir)));
        take(whole);
        Set<String> changed = new LinkedHashSet<>(freed);
        changed.addAll(whole.wanted.keySet());
        List<C> granted = grant(changed);
        granted.addFirst(heir);
        return granted;
    }

    private boolean mayTakeOver(C call) {
        Ticket<C> whole = withAllItLacks(call);
        return isFree(whole)
                && whole.wanted.keySet().stream()
                        .map(name -> resource(name).queue)
                        .allMatch(queue -> queue.isEmpty() || queue.first().priority <= whole.priority);
    }

    /// A call that waits at its limit has not asked for the rest yet.
    private Ticket<C> withAllItLacks(C call) {
        Ticket<C> ticket = Objects.requireNonNull(waiting.get(call));
        return limitsIn(ticket.wanted).isEmpty() ? ticket : ticket.wanting(reservedOf(call.demands()));
    }

    private boolean isFree(Ticket<C> ticket) {
        return ticket.wanted.entrySet().stream()
                .allMatch(each -> resource(each.getKey()).hasFree(each.getValue()));
    }

    /// Removes a waiting call.
    ///
    /// @return true if the call still waited; the caller of this method must then end it
    public boolean remove(C execution) {
        List<C> granted;
        synchronized (this) {
            @Nullable Ticket<C> ticket = waiting.get(execution);
            if (ticket == null) {
                return false;
            }
            dequeue(ticket);
            Map<String, Long> limits = limitsIn(execution.demands().resources()); // it may have passed them
            limits.forEach((name, amount) -> resource(name).giveBack(execution, amount));
            Set<String> changed = new LinkedHashSet<>(ticket.wanted.keySet());
            changed.addAll(limits.keySet());
            granted = grant(changed); // it may have blocked others
        }
        granted.forEach(granting);
        return true;
    }

    /// Grants resources to the calls whose turn has come, after a change of some resources.
    private List<C> grant(Set<String> changed) {
        List<C> granted = new ArrayList<>();
        Deque<String> names = new ArrayDeque<>(changed);
        while (!names.isEmpty()) {
            NavigableSet<Ticket<C>> queue = resource(names.remove()).queue;
            if (!queue.isEmpty() && isDue(queue.first())) {
                serve(queue.first(), granted, names);
            }
        }
        forgetUnusedLimits(changed);
        return granted;
    }

    /// Gives a waiting ticket what it wants.
    ///
    /// @param granted receives its call if that has everything now
    /// @param changed receives the resources whose queues have changed
    private void serve(Ticket<C> ticket, List<C> granted, Collection<String> changed) {
        changed.addAll(ticket.wanted.keySet());
        Map<String, Long> rest = limitsIn(ticket.wanted).isEmpty()
                ? Map.of()
                : without(reservedOf(ticket.execution.demands()), NeedResources::isLimit);
        if (rest.isEmpty()) {
            dequeue(ticket);
            take(ticket);
            granted.add(ticket.execution);
        } else {
            passLimit(ticket, rest);
            changed.addAll(rest.keySet());
        }
    }

    private void passLimit(Ticket<C> ticket, Map<String, Long> rest) {
        ticket.wanted.forEach((name, amount) -> {
            resource(name).queue.remove(ticket);
            resource(name).take(ticket.execution, amount);
        });
        enqueue(ticket.wanting(rest));
    }

    /// Serves the calls in the queue of a resource that fit, out of turn. This is for a queue that stands still:
    /// the holders may wait for one of them. It alone looks at a whole queue.
    ///
    /// @return whether any call has received all its resources
    public boolean letOvertake(String name) {
        List<C> granted = new ArrayList<>();
        synchronized (this) {
            Set<String> changed = new LinkedHashSet<>(Set.of(name));
            for (Ticket<C> ticket : List.copyOf(resource(name).queue)) {
                if (isFree(ticket)) {
                    serve(ticket, granted, changed);
                }
            }
            granted.addAll(grant(changed));
        }
        granted.forEach(granting);
        return !granted.isEmpty();
    }

    /// Whether all resources of a ticket are free, and no ticket before it waits for one of them.
    private boolean isDue(Ticket<C> ticket) {
        examined++;
        for (var each : ticket.wanted.entrySet()) {
            Resource resource = resource(each.getKey());
            if (!resource.hasFree(each.getValue()) || resource.queue.lower(ticket) != null) {
                return false;
            }
        }
        return true;
    }

    private void take(Ticket<C> ticket) {
        ticket.wanted.forEach((name, amount) -> resource(name).take(ticket.execution, amount));
        ticket.execution.state().hold(CalleeState.RESOURCES);
        ticket.execution.resourcesChanged(true);
    }

    private void enqueue(Ticket<C> ticket) {
        waiting.put(ticket.execution, ticket);
        turns.waits(ticket.execution);
        ticket.wanted.keySet().forEach(name -> resource(name).queue.add(ticket));
    }

    private void dequeue(Ticket<C> ticket) {
        waiting.remove(ticket.execution);
        turns.stopsWaiting(ticket.execution);
        ticket.wanted.keySet().forEach(name -> resource(name).queue.remove(ticket));
        ticket.execution.state().leave(Wait.RESOURCES);
    }

    // ---- reading

    /// The number of calls that wait.
    public synchronized int queued() {
        return waiting.size();
    }

    /// The calls that have waited longest.
    public synchronized List<C> waiting(int most) {
        return waiting.keySet().stream().limit(most).toList();
    }

    /// Whether a new call would receive its resources immediately.
    public synchronized boolean fits(Map<String, Long> wanted) {
        return wanted.entrySet().stream().allMatch(each -> {
            @Nullable Resource resource = resources.get(each.getKey());
            return resource == null
                    ? NeedResources.isLimit(each.getKey())
                    : resource.hasFree(each.getValue()) && resource.queue.isEmpty();
        });
    }

    /// The free amount of a resource for which a call waits.
    public synchronized long free(String name) {
        @Nullable Resource resource = resources.get(name);
        return resource == null ? 0 : resource.free;
    }

    /// The calls that hold some of a resource, the oldest first.
    public synchronized List<C> holders(String name) {
        @Nullable Resource resource = resources.get(name);
        return resource == null ? List.of() : List.copyOf(resource.holders);
    }

    /// The number of holders of all resources.
    public synchronized int holders() {
        return resources.values().stream().mapToInt(each -> each.holders.size()).sum();
    }

    /// The next call of each resource for which calls wait.
    public synchronized Map<String, C> nextInLine() {
        Map<String, C> next = new HashMap<>();
        resources.forEach((name, resource) -> {
            if (!resource.queue.isEmpty()) {
                next.put(name, resource.queue.first().execution);
            }
        });
        return next;
    }

    /// How often a call was checked for its turn. Tests compare this with the number of calls.
    public synchronized long examined() {
        return examined;
    }
}
