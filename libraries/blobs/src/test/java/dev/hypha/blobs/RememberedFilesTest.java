package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.Call;
import dev.hypha.DataFile;
import dev.hypha.JoinScope;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RememberedFilesTest extends FileFixture {
    private long receivedBytes;

    /// Runs a batch in a new runtime, as a program would, and returns how many results it has found.
    private long run(Function<DataFile, Call<DataFile>> function, String out, DataFile... inputs) throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start();
                JoinScope<DataFile> scope = runtime.<DataFile>scope().remember(folder.resolve("kept"))) {
            for (var each : scope.eachInput(List.of(inputs), function)) {
                each.outcome()
                        .orThrow()
                        .saveAs(folder.resolve(out).resolve(each.input().name()));
            }
            receivedBytes = NodeBridge.of(runtime)
                    .metrics()
                    .read("hypha.blobs.files.received")
                    .getOrDefault("", 0L);
            return scope.remembered();
        }
    }

    private String output(String name) throws Exception {
        return Files.readString(folder.resolve(name));
    }

    @Test
    void aSecondRunSendsNothingAndRestoresADeletedOutput() throws Exception {
        assertEquals(0, run(StudioCalls::upper, "out", text("in/a", "tea"), text("in/b", "rum")));
        assertEquals(12, receivedBytes);
        Files.delete(folder.resolve("out/a"));

        assertEquals(2, run(StudioCalls::upper, "out", text("moved/a", "tea"), text("in/b", "rum")));
        assertEquals(0, receivedBytes);
        assertEquals("TEARUM", output("out/a") + output("out/b"));
        assertEquals(List.of("a", "b"), namesIn(folder.resolve("out")));
    }

    @Test
    void otherContentOrAnotherNameRunsAgain() throws Exception {
        run(StudioCalls::upper, "out", text("in/a", "tea"));
        assertEquals(0, run(StudioCalls::upper, "out", text("in/a", "rum"), text("in/b", "tea")));
        assertEquals("RUMTEA", output("out/a") + output("out/b"));
    }

    @Test
    void anOutputThatWasEditedIsNotTakenForTheResult() throws Exception {
        DataFile input = text("in/a", "tea");
        run(StudioCalls::upper, "out", input);
        Files.writeString(folder.resolve("out/a"), "RUM");

        run(StudioCalls::upper, "out", input);
        assertEquals("TEA", output("out/a"));
        assertEquals(1, run(StudioCalls::upper, "out", input));
    }

    @Test
    void twoOutputsAreNeverOneFile() throws Exception {
        DataFile input = text("in/a", "tea");
        run(StudioCalls::upper, "out", input);
        assertEquals(1, run(StudioCalls::upper, "other", input));
        assertFalse(Files.isSameFile(folder.resolve("out/a"), folder.resolve("other/a")));
    }

    @Test
    void aFolderOfResultsIsRestored() throws Exception {
        DataFile input = text("in/lines", "a\nb");
        run(StudioCalls::split, "out", input);
        Files.delete(folder.resolve("out/lines/b"));

        assertEquals(1, run(StudioCalls::split, "out", input));
        assertEquals(List.of("lines", "lines/a", "lines/b", "lines/empty"), namesIn(folder.resolve("out")));
    }

    /// The code may have changed since, so the scope keeps its results.
    @Test
    void aFolderOfTheFirstFormatOpens() throws Exception {
        Fixtures.unpack(Path.of("src/test/resources/files-1/remembered.zip"), folder);
        try (LocalRuntime runtime = LocalRuntime.start();
                JoinScope<DataFile> scope = runtime.<DataFile>scope()
                        .remember(folder.resolve("kept"))
                        .keepResults()) {
            assertEquals(
                    "TEA", read(scope.spawn(StudioCalls.upper(text("a", "tea"))).join()));
            assertEquals(
                    List.of("a", "b", "empty"),
                    namesIn(scope.spawn(StudioCalls.split(text("lines", "a\nb")))
                            .join()
                            .path()));
            assertEquals(2, scope.remembered());
        }
    }

    @Test
    void aDraftOfAKilledProgramIsDeleted() throws Exception {
        Path draft = text("out/.hypha-draft-123456789012/lock", "").path().getParent();
        text("out/.hypha-draft-123456789012/new", "half");
        run(StudioCalls::upper, "out", text("in/a", "tea"));
        assertFalse(Files.exists(draft));
    }
}
