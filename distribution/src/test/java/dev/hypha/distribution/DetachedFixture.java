package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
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
