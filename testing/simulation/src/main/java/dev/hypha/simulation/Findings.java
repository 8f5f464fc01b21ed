package dev.hypha.simulation;

import dev.hypha.testkit.internal.mix.Violation;
import java.io.PrintWriter;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Adds up the results of seeds, and prints the first example of each kind of violation.
final class Findings {
    private static final int SEEDS_NAMED_MAX = 5;

    private final PrintWriter out;
    private final boolean isOfLocks;
    private final Map<String, NavigableSet<Long>> seedsByKind = new TreeMap<>();
    private long seeds;
    private long failed;
    private long calls;
    private long fingerprint;

    /// @param isOfLocks whether the seeds run holders instead of calls
    Findings(PrintWriter out, boolean isOfLocks) {
        this.isOfLocks = isOfLocks;
        this.out = out;
    }

    void add(SeedResult result) {
        seeds++;
        failed += result.violations().isEmpty() ? 0 : 1;
        calls += result.calls();
        fingerprint += result.fingerprint();
        for (Violation each : result.violations()) {
            Set<Long> known = seedsByKind.computeIfAbsent(each.invariant() + ": " + each.kind(), _ -> new TreeSet<>());
            if (known.isEmpty()) {
                out.println("seed " + result.seed() + " violates " + each.describe());
                out.println("  replay: " + result.replayCommand() + (isOfLocks ? " --locks" : ""));
            }
            known.add(result.seed());
        }
    }

    boolean allPassed() {
        return failed == 0;
    }

    String counts() {
        return seeds + (seeds == 1 ? " seed, " : " seeds, ") + failed + " failed, " + calls
                + (isOfLocks ? " holds" : " calls");
    }

    void printSummary() {
        seedsByKind.forEach((kind, all) -> out.printf(
                "%6d  %s, first in %s%n",
                all.size(), kind, all.stream().limit(SEEDS_NAMED_MAX).toList()));
        out.printf("%s, fingerprint %016x%n", counts(), fingerprint);
    }
}
