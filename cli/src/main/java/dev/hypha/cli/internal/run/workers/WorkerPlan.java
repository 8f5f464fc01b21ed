package dev.hypha.cli.internal.run.workers;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The workers that the user has asked for.
///
/// @param chosenGrace empty if the user has set none
/// @param idleTimeout that of `--idle-timeout`
/// @param commonFolders those of `--common`, as absolute paths
public record WorkerPlan(
        HostGroup group,
        WorkerTraits traits,
        Optional<Duration> chosenGrace,
        Optional<Duration> idleTimeout,
        List<Path> commonFolders) {
    Duration grace() {
        return chosenGrace.orElse(Workers.DEFAULT_GRACE);
    }

    boolean isOnThisMachine() {
        return group.kind() == HostGroup.Kind.THIS_MACHINE;
    }
}
