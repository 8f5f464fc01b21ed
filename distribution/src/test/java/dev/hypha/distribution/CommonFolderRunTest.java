package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --common` with workers that are processes.
@Tag("trial")
@Tag("long")
class CommonFolderRunTest extends RunFixture {
    private static final long LARGE_BYTES = 400_000_000;

    private Path common;
    private Path in;
    private Path out;

    @BeforeEach
    void makeFolders() throws IOException {
        common = folder.resolve("common");
        in = Files.createDirectories(common.resolve("in"));
        out = Files.createDirectory(common.resolve("out"));
    }

    private ChildJvm start() throws IOException {
        return run("--common", common, program("Blocks.java"), in, out);
    }

    private void input(String name, long bytes) throws IOException {
        Files.setLastModifiedTime(Files.writeString(in.resolve(name), Long.toString(bytes)), FileTime.fromMillis(0));
    }

    /// The files that workers have begun to write, with their sizes.
    private List<Long> sizesOfCopies() {
        return Stream.of(common.toFile().listFiles((_, name) -> name.startsWith(".hypha-results-")))
                .flatMap(results -> Stream.ofNullable(results.listFiles()).flatMap(Stream::of))
                .map(copy -> new File(copy, "large").length())
                .toList();
    }

    @Test
    void aKilledWorkerAndACopyOfACallLeaveOnlyWholeOutputs() throws Exception {
        for (int i = 0; i < 20; i++) {
            input("block-" + i, 1000);
        }
        input("large", LARGE_BYTES);
        input("slow", 2000);
        ChildJvm run = start();
        run.await("running on");
        List<ProcessHandle> workers = run.process().descendants().toList();

        while (sizesOfCopies().stream().noneMatch(bytes -> bytes > 0)) { // Await would look too seldom
            run.assertRuns();
        }
        workers.forEach(ProcessHandle::destroyForcibly);

        while (run.process().isAlive()) {
            long bytes = out.resolve("large").toFile().length();
            assertTrue(bytes == 0 || bytes == LARGE_BYTES, bytes + " bytes");
            Thread.sleep(1);
        }
        assertHas(run.endsWith(0), "the worker is lost", "22 succeeded");
        assertEquals(
                List.of(LARGE_BYTES, 2000L),
                List.of(Files.size(out.resolve("large")), Files.size(out.resolve("slow"))));
        assertEquals(22, out.toFile().list().length);
        assertEquals(Set.of("in", "out", "remembered"), Set.of(common.toFile().list()));
    }

    @Test
    void aFinishedBatchRunsAgainWithoutItsInputsContent() throws Exception {
        int files = Trial.size(1_000, 10_000);
        for (int i = 0; i < files; i++) {
            input("block-" + i, 100);
        }
        start().endsWith(0);
        for (int i = 0; i < files; i++) {
            input("block-" + i, 999); // the same size and time
        }

        assertHas(start().endsWith(0), "0 calls", String.format(Locale.ROOT, "%,d results remembered", files));
        assertEquals(100, Files.size(out.resolve("block-0")));
    }
}
