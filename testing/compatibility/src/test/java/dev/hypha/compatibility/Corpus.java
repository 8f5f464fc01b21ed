package dev.hypha.compatibility;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Small programs and their inputs, with the results that each release has given for them.
///
/// A program lies in the folder of the artifact that it needs. Each of its public methods is a case, and may take a
/// folder to work in. With a second path, it runs for each entry of the folder of inputs that has the method's name.
final class Corpus {
    static final Path FOLDER = Path.of("corpus");
    static final Path INPUTS = FOLDER.resolve("inputs");
    private static final Path PROGRAMS = Path.of("src", "test", "programs", "corpus");

    private Corpus() {}

    /// Lets each release record the cases that it has not recorded yet. `record-results` runs this.
    static void main() throws IOException, InterruptedException {
        for (ReleasedState release : ReleasedState.all()) {
            Results before = recordedBy(release);
            run(sources(release::has), release.classPath(), records(release))
                    .byCase()
                    .forEach((name, result) -> {
                        if (!before.has(name)) {
                            System.out.println(release + " " + name + ": " + result.text());
                        }
                    });
        }
    }

    static Results recordedBy(ReleasedState release) throws IOException {
        return Results.read(records(release));
    }

    private static Path records(ReleasedState release) {
        return FOLDER.resolve("results", release + ".tsv");
    }

    /// The names of the programs that a release can run.
    static List<String> programsOf(ReleasedState release) throws IOException {
        return names(sources(release::has));
    }

    /// Runs all cases with today's code.
    static Results today() throws IOException, InterruptedException {
        Path file = Path.of("target", "today.tsv");
        Files.deleteIfExists(file);
        return run(sources(_ -> true), ClassPath.all(), file);
    }

    private static List<Path> sources(Predicate<String> hasArtifact) throws IOException {
        return CorpusRunner.filesIn(PROGRAMS).stream()
                .filter(file -> hasArtifact.test(file.getParent().getFileName().toString()))
                .toList();
    }

    private static List<String> names(List<Path> sources) {
        return sources.stream()
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .toList();
    }

    private static Results run(List<Path> sources, List<Path> hypha, Path file)
            throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(Path.of("target").toRealPath(), "corpus");
        List<String> arguments = new ArrayList<>(List.of(file.toString(), work.toString()));
        arguments.addAll(names(sources));
        try (ChildJvm runner = Program.of("corpus", sources, ClassPath.withTests(hypha))
                .run(CorpusRunner.class.getName(), arguments)) {
            Files.writeString(
                    Path.of("target", file.getFileName().toString().replace(".tsv", ".log")), runner.endsWith(0));
        }
        return Results.read(file);
    }
}
