package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.worker.CommonOptions;
import java.time.Duration;
import java.util.Optional;

/// The workers that the user has asked for.
///
/// @param chosenGrace empty if the user has set none
/// @param idleTimeout that of `--idle-timeout`
public record WorkerPlan(
        HostGroup group,
        WorkerTraits traits,
        Optional<Duration> chosenGrace,
        Optional<Duration> idleTimeout,
        CommonOptions common) {
    Duration grace() {
        return chosenGrace.orElse(Workers.DEFAULT_GRACE);
    }

    boolean isOnThisMachine() {
        return group.kind() == HostGroup.Kind.THIS_MACHINE;
    }
}
