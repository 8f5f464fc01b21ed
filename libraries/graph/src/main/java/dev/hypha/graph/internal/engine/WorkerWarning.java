package dev.hypha.graph.internal.engine;

import dev.hypha.graph.Report;
import java.util.Optional;

/// Carries a worker's warning to the driver. [Report] is sealed and released, so it travels as the failure of a
/// checkpoint that cannot exist, which older drivers ignore.
final class WorkerWarning {
    private static final long NO_CHECKPOINT = -1;

    private WorkerWarning() {}

    static Report of(String warning) {
        return new Report.Unsaved(NO_CHECKPOINT, warning);
    }

    static Optional<String> in(Report report) {
        return report instanceof Report.Unsaved(long checkpoint, String warning) && checkpoint == NO_CHECKPOINT
                ? Optional.of(warning)
                : Optional.empty();
    }
}
