package dev.hypha.core.internal.scheduling;

import dev.hypha.spi.NeedResources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The named resources of a node, its memory, and the places within `maxPerNode`. Only this node grants them, so they
/// are never granted twice, however many callers there are.
///
/// A waiting call holds none. But in each decision it [claims][#claim] its amounts against the calls behind it, so
/// that small calls cannot starve a large one.
///
/// @param <C> the type that represents calls
public final class Resources<C> {
    static final Part[] NONE = {};

    private final Map<String, Long> totals;

    /// Only those that calls hold or wait for, because callers choose the names of limits.
    private final Map<String, Resource> inUse = new HashMap<>();

    private final Set<Ticket<C>> holders = new LinkedHashSet<>();
    private boolean hasClaims;

    static final class Resource {
        final String name;
        final boolean isLimit;
        final long total;
        long held;
        long wanted;
        long claimed;

        Resource(String name, long total) {
            this.name = name;
            this.isLimit = NeedResources.isLimit(name);
            this.total = total;
        }
    }

    /// A limit has no total: its amount is the number of calls that may hold it.
    record Part(Resource resource, long amount) {
        long units() {
            return resource.isLimit ? 1 : amount;
        }

        long free() {
            return (resource.isLimit ? amount : resource.total) - resource.held;
        }

        boolean fitsBeside(long others) {
            return others <= free() - units();
        }
    }

    Resources(Map<String, Long> totals) {
        this.totals = totals;
    }

    /// Returns a resource of which a call requires more than the node has in total. Thread-safe.
    public Optional<String> missing(Map<String, Long> required) {
        for (var each : required.entrySet()) {
            if (!NeedResources.isLimit(each.getKey()) && totals.getOrDefault(each.getKey(), 0L) < each.getValue()) {
                return Optional.of(each.getKey());
            }
        }
        return Optional.empty();
    }

    private Resource unused(String name) {
        return new Resource(name, totals.getOrDefault(name, 0L));
    }

    /// Counts a call as waiting, also one that has held its resources.
    void want(Ticket<C> ticket) {
        if (!ticket.hasResources() && ticket.needs.reserves()) {
            List<Part> parts = new ArrayList<>();
            for (var each : ticket.needs.resources().entrySet()) {
                if (!each.getKey().equals(NeedResources.PROCESSORS)) {
                    parts.add(new Part(inUse.computeIfAbsent(each.getKey(), this::unused), each.getValue()));
                }
            }
            ticket.parts = parts.toArray(NONE);
        }
        countAs(ticket, 1, 0);
    }

    void take(Ticket<C> ticket) {
        countAs(ticket, 0, 1);
    }

    void leave(Ticket<C> ticket) {
        countAs(ticket, 0, 0);
        ticket.parts = NONE;
    }

    private void countAs(Ticket<C> ticket, int wanted, int held) {
        if (held == 0 && ticket.hasResources()) {
            holders.remove(ticket);
        } else if (ticket.hasResources()) {
            holders.add(ticket); // first, as only this needs memory
        }
        for (Part each : ticket.parts) {
            each.resource.wanted += (wanted - ticket.wanted) * each.units();
            each.resource.held += (held - ticket.held) * each.units();
            if (wanted + held == 0 && each.resource.wanted == 0 && each.resource.held == 0) {
                inUse.remove(each.resource.name);
            }
        }
        ticket.wanted = wanted;
        ticket.held = held;
    }

    // ---- one decision

    void clearClaims() {
        if (hasClaims) {
            inUse.values().forEach(each -> each.claimed = 0);
            hasClaims = false;
        }
    }

    boolean areFreeFor(Ticket<C> ticket) {
        return !any(ticket, each -> !each.fitsBeside(each.resource.claimed));
    }

    /// Keeps the amounts of some calls from the later ones. If they wait at their `maxPerNode`, they keep only that,
    /// so that the backlog of a limited function does not keep others from free memory.
    ///
    /// @param calls how many there are like this one
    /// @return whether they are the first to claim them
    boolean claim(Ticket<C> ticket, int calls) {
        if (!ticket.hasResources()) {
            return false;
        }
        boolean isFirst = !any(ticket, each -> each.resource.claimed > 0);
        boolean isAtLimit = any(ticket, each -> each.resource.isLimit && !each.fitsBeside(each.resource.claimed));
        long served = Math.clamp(roomFor(ticket), 1, calls);
        for (Part each : ticket.parts) {
            if (!isAtLimit || each.resource.isLimit) {
                long claimed = each.resource.claimed + served * each.units();
                each.resource.claimed = claimed < 0 ? Long.MAX_VALUE : claimed;
            }
        }
        hasClaims = true;
        return isFirst && !isAtLimit;
    }

    /// For how many calls like this one the resources are free.
    long roomFor(Ticket<C> ticket) {
        long room = Integer.MAX_VALUE;
        for (Part each : ticket.parts) {
            room = Math.min(room, each.free() / each.units());
        }
        return Math.max(0, room);
    }

    /// Whether the calls that wait for the resources of a waiting call, itself included, would not all fit.
    boolean areShortFor(Ticket<C> ticket) {
        return any(ticket, each -> !each.fitsBeside(each.resource.wanted - each.units()));
    }

    private static boolean any(Ticket<?> ticket, Predicate<Part> condition) {
        for (Part each : ticket.parts) {
            if (condition.test(each)) {
                return true;
            }
        }
        return false;
    }

    // ---- reading

    /// Whether a new call would find its resources free, after all that wait.
    public boolean fit(Map<String, Long> required) {
        return required.entrySet().stream().allMatch(each -> {
            Resource resource = inUse.getOrDefault(each.getKey(), unused(each.getKey()));
            return new Part(resource, each.getValue()).fitsBeside(resource.wanted);
        });
    }

    public long free(String name) {
        Resource resource = inUse.getOrDefault(name, unused(name));
        return resource.total - resource.held;
    }

    /// The calls that hold some of a resource, the oldest first.
    public List<C> holders(String name) {
        return holders.stream()
                .filter(each -> any(each, part -> part.resource.name.equals(name)))
                .map(each -> each.call)
                .toList();
    }

    /// A resource whose holders are all blocked, and the next call that waits for it.
    public record Standstill<C>(String resource, List<C> holders, C next) {}

    Map<String, Standstill<C>> standstills(List<Line<C>> lines, Predicate<C> isBlocked) {
        Map<String, Standstill<C>> found = new HashMap<>();
        for (Line<C> line : lines) {
            if (line.obstacle == Obstacle.RESOURCES) {
                for (String name : line.key.resources()) {
                    found.computeIfAbsent(name, _ -> new Standstill<>(name, holders(name), line.first().call));
                }
            }
        }
        found.values()
                .removeIf(
                        each -> each.holders.isEmpty() || !each.holders.stream().allMatch(isBlocked));
        return found;
    }

    /// The number of resources that calls hold or wait for.
    public int inUse() {
        return inUse.size();
    }
}
