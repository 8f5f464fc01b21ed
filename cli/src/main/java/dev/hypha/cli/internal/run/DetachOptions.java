package dev.hypha.cli.internal.run;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for a run that goes on without this command, beside those of [RunPlace].
final class DetachOptions {
    @Option(
            names = "--on-dir",
            paramLabel = "DIR",
            description = "The program's working folder on that host (default: the home).")
    private @Nullable String folder;

    @Option(names = "--detach", description = "Return when the run has begun, and print its name for 'hypha runs'.")
    private boolean detaches;

    @Option(names = "--head-job", description = "With --on or --detach: run the program in a small job of Slurm.")
    private boolean hasHeadJob;

    @Option(
            names = "--head-option",
            paramLabel = "OPTION",
            parameterConsumer = AnyWord.class,
            description = "An option for sbatch of that job, as in --head-option=--time=12:00:00; repeat for more.")
    private List<String> headOptions = List.of();

    boolean detaches() {
        return detaches;
    }

    Optional<String> folder() {
        return Optional.ofNullable(folder);
    }

    /// The options of the head job, if there is one.
    Optional<List<String>> headJob() {
        return Optional.of(headOptions).filter(_ -> hasHeadJob || !headOptions.isEmpty());
    }
}
