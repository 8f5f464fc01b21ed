package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.detached.DetachedRun;
import dev.hypha.cli.internal.support.RootCommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The `hypha run` of a detached run, which takes its command line from the run's folder.
public final class DetachedMain {
    private DetachedMain() {}

    /// Runs the program, and ends the process with its exit code.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException {
        DetachedRun run = DetachedRun.enter();
        List<String> words = run.launch().words();
        System.exit(RootCommand.of(List.of(new RunGroup(Optional.of(run))), Surroundings.ofThisProcess(), words)
                .execute(words.toArray(String[]::new)));
    }
}
