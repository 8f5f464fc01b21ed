package dev.hypha.cli.internal.job;

import dev.hypha.stream.StreamSpec;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of `job resume`, which change a stream.
final class ResumeOptions {
    @Option(names = "--workers", paramLabel = "N", description = "Streams: continue with this number of workers.")
    private Optional<Integer> workers = Optional.empty();

    @Mixin
    private RecoveryOptions recovery = new RecoveryOptions();

    boolean isGiven() {
        return workers.isPresent() || recovery.isGiven();
    }

    StreamSpec addTo(StreamSpec spec) {
        return recovery.addTo(workers.map(spec::workers).orElse(spec));
    }
}
