package dev.hypha.discovery;

import dev.hypha.transport.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Uses several ways of discovery at the same time. The result is the union of their results. An endpoint that
/// several of them find is reported once, with the node's name if one of them knows it. If one way fails, the results
/// of the others are kept.
public final class CombinedDiscovery extends StartedOnce {
    private final List<Discovery> ways;

    private CombinedDiscovery(List<Discovery> ways) {
        this.ways = ways;
    }

    /// Combines ways of discovery. The result starts and closes them.
    ///
    /// @param ways the ways, which must not be started
    /// @return the combination
    public static Discovery of(Collection<? extends Discovery> ways) {
        return new CombinedDiscovery(List.copyOf(ways));
    }

    @Override
    void begin(Self self, Reports reports) {
        Union union = new Union(ways.size(), reports);
        for (int i = 0; i < ways.size(); i++) {
            ways.get(i).start(self, union.part(i));
        }
        if (ways.isEmpty()) {
            Thread.ofVirtual().start(() -> reports.found(Set.of()));
        }
    }

    @Override
    void end() {
        List<RuntimeException> thrown = new ArrayList<>();
        for (Discovery way : ways) {
            try {
                way.close();
            } catch (RuntimeException e) {
                thrown.add(e);
            }
        }
        if (!thrown.isEmpty()) {
            RuntimeException first = thrown.getFirst();
            thrown.stream().skip(1).forEach(first::addSuppressed);
            throw first;
        }
    }

    @Override
    public String toString() {
        return ways.toString();
    }

    /// The union of the results of all ways.
    private static final class Union {
        private final List<Set<Candidate>> parts = new ArrayList<>();
        private final Reports reports;

        Union(int size, Reports reports) {
            this.reports = reports;
            for (int i = 0; i < size; i++) {
                parts.add(Set.of());
            }
        }

        Listener part(int index) {
            return new Listener() {
                @Override
                public void found(Set<Candidate> all) {
                    set(index, all);
                    reports.tell();
                }

                @Override
                public void failed(DiscoveryProblem problem) {
                    // The way itself reports each problem only once; the key separates its
                    // problems from those of other ways.
                    reports.succeeded("way " + index);
                    reports.failed("way " + index, problem);
                }
            };
        }

        /// Prepares the report while holding the lock, so that an older union never follows a newer one. The
        /// listener is called outside the lock.
        private synchronized void set(int index, Set<Candidate> all) {
            parts.set(index, all);
            Map<String, Candidate> union = new LinkedHashMap<>();
            for (Set<Candidate> part : parts) {
                for (Candidate candidate : part) {
                    union.merge(
                            Endpoint.parse(candidate.endpoint()).toString(),
                            candidate,
                            (one, other) -> one.node().isPresent() ? one : other);
                }
            }
            reports.prepareFound(union.values());
        }
    }
}
