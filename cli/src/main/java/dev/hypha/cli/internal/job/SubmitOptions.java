package dev.hypha.cli.internal.job;

import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of `job submit`.
final class SubmitOptions {
    private enum Format {
        TEXT,
        JSON
    }

    @Option(
            names = "--dry-run",
            description =
                    "Check the job and print its plan, without running it. For a graph job, look for its files"
                            + " here. For a stream, say which stored state fits: on the cluster if peers are given, or else here.")
    private boolean dryRun;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "How --dry-run prints: text or json (default: text).")
    private Format format = Format.TEXT;

    @Option(names = "--detach", description = "Print the job's id, and do not wait for its end.")
    private boolean detach;

    @Option(names = "--from", paramLabel = "SAVEPOINT", description = "Streams: start from this savepoint.")
    private Optional<String> savepoint = Optional.empty();

    @Mixin
    private RecoveryOptions recovery = new RecoveryOptions();

    boolean isDryRun() {
        return dryRun;
    }

    boolean isJson() {
        return format == Format.JSON;
    }

    boolean isDetached() {
        return detach;
    }

    Optional<String> savepoint() {
        return savepoint;
    }

    RecoveryOptions recovery() {
        return recovery;
    }
}
