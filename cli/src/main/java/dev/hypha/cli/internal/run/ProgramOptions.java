package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.ProgramReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `hypha run` that say what belongs to the program.
final class ProgramOptions {
    @Option(
            names = "--class-path",
            paramLabel = "JARS",
            description = "The program's libraries, as in a Java class path.")
    private List<String> classPath = List.of();

    @Option(
            names = "--deps",
            paramLabel = "LIBRARIES",
            description =
                    "Libraries from Maven repositories, each as GROUP:ARTIFACT:VERSION, with commas between them.")
    private List<String> dependencies = List.of();

    @Option(names = "--main", paramLabel = "CLASS", description = "The class to run, if several have a main method.")
    private @Nullable String mainClass;

    Program read(List<Path> files, ProgramReader reader) throws IOException {
        return reader.read(files, classPath, dependencies, Optional.ofNullable(mainClass));
    }
}
