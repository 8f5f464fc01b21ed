package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `hypha run --common s3://...` with workers that are processes.
@Tag("trial")
class BucketRunTest extends RunFixture {
    static final Path SAMPLE = Programs.HOME.resolve("samples/scripts/Compress.java");

    @AutoClose
    private static BucketServer store;

    /// The prefix of this test's objects.
    private String own;

    private Path in;

    @BeforeAll
    static void startStore(@TempDir Path data) throws IOException {
        store = new BucketServer(data, List.of());
    }

    @BeforeEach
    void useStore() throws IOException {
        own = "s3://hypha/" + folder.getFileName();
        variables.putAll(store.variables("127.0.0.1"));
        in = Files.createDirectory(folder.resolve("in"));
    }

    private Object[] batch(Path program) {
        return new Object[] {"--common", own + "/tmp", program, own + "/in", own + "/out"};
    }

    private void makeInputs(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Files.writeString(in.resolve("day " + i + ".log"), "line " + i);
        }
        store.copy(in, own + "/in");
    }

    /// Leaves out the warnings about late virtual threads, which are true of a machine that the build overloads.
    private static boolean hasWarning(String output) {
        return output.replaceAll("HYP-RUN-(006|012)", "").contains("HYP-");
    }

    @Test
    void theSampleCompressesObjectsAndLeavesNothingElse() throws Exception {
        makeInputs(3);

        String output = run(join(batch(SAMPLE), "--workers=1")).endsWith(0);

        assertFalse(hasWarning(output), output);
        store.assertCompressed(in, own + "/out");
        assertEquals(0, store.count(own + "/tmp"));
    }

    @Test
    @Tag("long")
    void aKilledBatchGoesOnAndAFinishedOneNeedsNoCall() throws Exception {
        int files = Trial.size(1_000, 10_000);
        makeInputs(files);
        ChildJvm first = run(batch(SAMPLE));
        Await.until(first::output, () -> store.count(own + "/out") > 100);
        first.kill();
        assertTrue(store.count(own + "/tmp") > 0);

        assertHas(run(batch(SAMPLE)).endsWith(0), "results remembered");
        assertEquals(0, store.count(own + "/tmp"));
        assertHas(
                run(batch(SAMPLE)).endsWith(0), "0 calls", String.format(Locale.ROOT, "%,d results remembered", files));
        store.assertCompressed(in, own + "/out");
    }

    @Test
    void aStoppedRunLeavesNoResultsAndItsRepeatNeedsTheSameStore() throws Exception {
        makeInputs(300);
        Path endless = Files.writeString(
                folder.resolve("Compress.java"),
                Files.readString(SAMPLE)
                        .replace(
                                "pipeline.forEach(",
                                "var unsaved = runtime.spawn(CompressCalls.gzip(files.getFirst())).join(); pipeline.forEach(")
                        .replace(
                                "packed.name()));",
                                "packed.name())); Thread.sleep(Long.MAX_VALUE); IO.println(unsaved);"));
        run(join(batch(endless), "--detach", "-Dhypha.files.last-uploads-seconds=30"))
                .endsWith(0);
        Await.until(() -> store.count(own + "/tmp") > 1);

        hypha("runs", "stop", "compress-1").endsWith(0);

        String output = hypha("runs", "attach", "compress-1").endsWith(143);
        assertFalse(output.contains("Exception") || hasWarning(output), output);
        assertEquals(0, store.count(own + "/tmp"), output);
        variables.remove("HYPHA_S3_ENDPOINT");
        assertHas(hypha("runs", "again", "compress-1").endsWith(2), "has the variable HYPHA_S3_ENDPOINT");
    }

    @Test
    @Tag("long")
    void aHostGetsTheJarsForABucketThatOnlyTheCodeNames() throws Exception {
        makeInputs(3);
        host("login", "");
        Path program = Files.writeString(
                folder.resolve("Compress.java"),
                Files.readString(SAMPLE)
                        .replace("arguments[0]", "\"" + own + "/in\"")
                        .replace("arguments[1]", "\"" + own + "/out\""));
        Object[] words =
                variables.keySet().stream().map(name -> "--env=" + name).toArray();

        run(join(join(new Object[] {"--workers=1", program}, words), "--on", "login", "--on-config", "ssh_config"))
                .endsWith(0);

        store.assertCompressed(in, own + "/out");
    }
}
