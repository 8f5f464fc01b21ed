package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.state.RegisterTable;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Warns once when a space of a group has reached 80 % of its limit, and again after it has been below 70 %. Only used
/// by the ticker.
final class SpaceWarnings {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int WARN_PERCENT = 80;
    private static final int CALM_PERCENT = 70;

    private Set<String> warned = Set.of();
    private long lookedAt = System.nanoTime();

    void tick(long now, Supplier<List<Result.Size>> sizes) {
        if (now - lookedAt >= PERIOD_NANOS) {
            lookedAt = now;
            look(sizes.get()).forEach(warning -> LOG.warn("{}", warning));
        }
    }

    /// Returns the warnings that are due.
    List<String> look(List<Result.Size> sizes) {
        List<String> warnings = new ArrayList<>();
        Set<String> full = new HashSet<>();
        for (Result.Size each : sizes) {
            long percent = 100 * each.bytes() / RegisterTable.SPACE_BYTES_MAX;
            if (warned.contains(each.space()) && percent >= CALM_PERCENT) {
                full.add(each.space());
            } else if (percent >= WARN_PERCENT) {
                full.add(each.space());
                warnings.add("HYP-COORD-005 the space '" + each.space() + "' has reached " + percent
                        + " % of its limit of 48 MB; delete registers before writes are refused");
            }
        }
        warned = full;
        return warnings;
    }
}
