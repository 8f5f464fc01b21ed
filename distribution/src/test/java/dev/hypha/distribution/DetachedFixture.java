package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Starts `Night.java` as a detached run, and uses `hypha runs`.
abstract class DetachedFixture extends RunFixture {
    static final Path NIGHT = program("Night.java");
    static final String HALF = "2 squared is 4";

    /// The options that choose the machine of the runs.
    abstract Object[] place();

    /// Starts a run whose second half waits for [#dawn].
    ChildJvm night(int exitCode, Object... options) throws IOException {
        return run(join(join(new Object[] {NIGHT, folder.resolve("dawn"), exitCode}, options), place()));
    }

    void dawn() throws IOException {
        Files.createFile(folder.resolve("dawn"));
    }

    ChildJvm runs(String verb, Object... words) throws IOException {
        return hypha(join(join(words, place()), "runs", verb));
    }

    /// The row of a run in `hypha runs ls`, with single spaces.
    String row(String name) throws Exception {
        String list = runs("ls").endsWith(0);
        return list.lines()
                .filter(line -> line.startsWith(name + " "))
                .findFirst()
                .orElse(list)
                .replaceAll(" +", " ");
    }

    /// Checks that the console of a run shows its first half, and that the run's output lacks the token.
    ///
    /// @return the output of `hypha runs console`
    String assertConsoleShowsHalf(String name, ChildJvm following) throws Exception {
        ChildJvm asked = runs("console", name);
        ConsoleApi console = new ConsoleApi(URI.create(asked.awaitGroup("(http://\\S+)")));
        JsonNode step = console.await("batches/1", it -> it.at("/batch/done").asInt() == 2)
                .get("batch");
        assertEquals(
                List.of(1, 4),
                List.of(step.get("step").asInt(), step.get("total").asInt()));
        following.await("for the address of the console: hypha runs console");
        assertFalse(following.output().contains(console.token()), following::output);
        return asked.endsWith(0);
    }

    /// Checks that a command shows each result once, and ends with an exit code. Returns all its output.
    static String assertWhole(ChildJvm command, int exitCode) throws InterruptedException {
        String output = command.endsWith(exitCode);
        assertEquals(
                List.of("1 squared is 1", HALF, "3 squared is 9", "4 squared is 16"),
                output.lines().filter(line -> line.contains("squared")).toList(),
                output);
        return output;
    }
}
