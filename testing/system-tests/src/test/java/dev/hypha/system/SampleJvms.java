package dev.hypha.system;

import dev.hypha.samples.workers.Program;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.SharedClasses;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Makes the JVMs that the samples start themselves ([Program]) as lean as those of [JvmCommand], with one archive of
/// classes for all. The full forms of trials keep the settings that users have.
public final class SampleJvms implements BeforeAllCallback {
    /// At a random address, each pointer in the archive would have to be changed.
    private static final List<String> FIXED_ADDRESS =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

    private static final List<String> TRAININGS =
            List.of("dev.hypha.samples.quickstart.Training", "dev.hypha.samples.dev.DevTraining");

    /// Starts a sample, which hands these settings on to its workers.
    public static ChildJvm start(Class<?> sample, String... arguments) throws IOException {
        return ChildJvm.start(new ProcessBuilder(Program.of(sample).command(arguments)).redirectErrorStream(true));
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        Commands.useLogSetup();
        if (Trial.FULL) {
            return;
        }
        System.setProperty(
                "hypha.samples.options",
                Stream.of(JvmCommand.LEAN.stream(), FIXED_ADDRESS.stream(), JvmCommand.coverageAgent().stream())
                        .flatMap(options -> options)
                        .collect(Collectors.joining("\n")));
        if (context.getTags().contains("essential")) {
            return; // in a build without the other samples, the archive would cost more than it saves
        }
        SharedClasses.trainedBy(JvmCommand.of("dev.hypha.cli.TrainingRun", TRAININGS))
                .ifPresent(archive -> {
                    System.setProperty("hypha.aot.cache", archive.toString());
                    System.setProperty("java.class.path", SharedClasses.jarsFirst(JvmCommand.ownClassPath()));
                });
    }
}
