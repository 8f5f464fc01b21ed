package dev.hypha.cli.internal.job;

import dev.hypha.stream.StreamSpec;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options by which a user lets a stream continue with a loss of state, or with duplicates.
final class RecoveryOptions {
    @Option(
            names = "--drop-state",
            paramLabel = "NAME",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            description = "Streams: give up this stored state if it does not fit the program; repeat for more.")
    private List<String> dropped = List.of();

    @Option(
            names = "--accept-duplicates",
            paramLabel = "N",
            description = "Streams: continue from checkpoint N, although later results may have been published.")
    private Optional<Long> duplicatesFrom = Optional.empty();

    @Option(
            names = "--reset-event-time",
            description = "Streams: open windows again after the input's end, or after an event far in the future.")
    private boolean resetsEventTime;

    boolean isGiven() {
        return !dropped.isEmpty() || duplicatesFrom.isPresent() || resetsEventTime;
    }

    StreamSpec addTo(StreamSpec spec) {
        StreamSpec changed = dropped.isEmpty() ? spec : spec.dropState(dropped);
        changed = duplicatesFrom.map(changed::acceptDuplicatesFrom).orElse(changed);
        return resetsEventTime ? changed.resetEventTime() : changed;
    }
}
