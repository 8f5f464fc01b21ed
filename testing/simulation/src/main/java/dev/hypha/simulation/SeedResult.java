package dev.hypha.simulation;

import dev.hypha.testkit.internal.mix.Violation;
import java.util.List;

/// How a seed has ended.
///
/// @param seed which one
/// @param calls how many calls it has spawned, or holds it has had
/// @param fingerprint equal for two runs that took the same steps
/// @param violations empty if it has passed
record SeedResult(long seed, int calls, long fingerprint, List<Violation> violations) {
    String replayCommand() {
        return "./hypha simulate calls --seed " + seed + " --trace";
    }
}
