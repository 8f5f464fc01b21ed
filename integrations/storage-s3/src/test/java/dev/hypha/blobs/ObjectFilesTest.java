package dev.hypha.blobs;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.storage.s3.internal.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Objects as arguments and results, on each of their ways.
class ObjectFilesTest extends BucketFixture {
    private static final List<String> NAMES =
            List.of("a b+c%20d&e=f?g#h", "-i", ".hidden", "ends with a space ", "a'$x\"", "empty");

    /// Where the bytes go.
    enum Way {
        BY_WORKERS,
        THROUGH_THE_CALLER,
        IN_ONE_PROCESS
    }

    private DistributedRuntime runtimeOf(Way way) {
        return switch (way) {
            case BY_WORKERS -> start();
            case THROUGH_THE_CALLER -> start("https://s3.example.org");
            case IN_ONE_PROCESS -> LocalRuntime.start();
        };
    }

    private static String contentOf(String name) {
        return name.equals("empty") ? "" : "tea of " + name;
    }

    @ParameterizedTest
    @EnumSource
    void aBatchHasTheSameOutputsAndResumesWithoutReadingAnInput(Way way) throws Exception {
        for (String each : NAMES) {
            object("in/" + each, contentOf(each));
        }
        object("in/deeper/not listed", "x");
        try (DistributedRuntime runtime = runtimeOf(way)) {
            assertEquals(0, runBatch(runtime, top + "/kept"));
            assertEquals(way == Way.BY_WORKERS ? 2L * NAMES.size() - 1 : 0, proxy.count("(GET|PUT)" + SIGNED));
            assertEquals(way == Way.BY_WORKERS, nodes != null && travelledBytes() == 0);

            Server.store().delete(List.of(top.resolve("out/-i")));
            proxy.requests.clear();
            assertEquals(NAMES.size(), runBatch(runtime, top + "/kept/"));
        }

        assertEquals(0, proxy.count("(GET|HEAD) /hypha/[^?]*/in/.*"));
        assertEquals(1, proxy.count("PUT .*/out/.*"));
        assertEquals(NAMES.stream().sorted().toList(), keysBelow("out"));
        for (String each : NAMES) {
            assertEquals(contentOf(each).toUpperCase(Locale.ROOT), output(each));
        }
        assertEquals(List.of(), keysBelow("tmp"));
    }

    /// With low thresholds it has several parts on each way, also within the store.
    @ParameterizedTest
    @EnumSource
    void aLargeObjectArrivesUnchanged(Way way) throws Exception {
        byte[] content = new byte[17 << 20];
        new Random(1).nextBytes(content);
        DataFile input =
                DataFile.of(Files.write(folder.resolve("large"), content)).saveAs(top + "/in/large");
        try (DistributedRuntime runtime = runtimeOf(way)) {
            DataFile saved = runtime.spawn(StudioCalls.same(input)).join().saveAs(top + "/out/large");

            for (DataFile each : List.of(saved, input.saveAs(top + "/out/copy"))) {
                assertEquals(
                        -1,
                        Files.mismatch(
                                folder.resolve("large"),
                                each.saveAs(folder.resolve("back")).path()));
            }
        }
        assertEquals(way == Way.BY_WORKERS ? Thresholds.of(1, 2) : 0, proxy.count("PUT" + SIGNED));
        assertEquals(List.of(), Server.uploads(top));
    }

    @ParameterizedTest
    @EnumSource
    void anObjectThatIsMissingOrReplacedFailsItsCallByItsName(Way way) throws Exception {
        object("in/a", "tea");
        DataFile listed = DataFile.list(top + "/in").getFirst();
        DataFile again = object("in/a", "rum");
        try (DistributedRuntime runtime = runtimeOf(way)) {
            assertFails(runtime.spawn(StudioCalls.upper(listed)), "HYP-FILE-001", top + "/in/a was replaced");
            assertFails(
                    runtime.spawn(StudioCalls.upper(DataFile.at(top + "/in"))),
                    "HYP-FILE-001",
                    top + "/in cannot be read: there is no such object");
            assertHas(
                    assertThrows(IOException.class, () -> listed.saveAs(top + "/out/a"))
                            .getMessage(),
                    "was replaced");
            assertEquals(List.of(), keysBelow("out"));
            assertEquals("RUM", read(runtime.spawn(StudioCalls.upper(again)).join()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLocationStandsForWhatLiesThereAsAPathDoes(Way way) throws Exception {
        DataFile model = DataFile.at(top + "//model");
        try (DistributedRuntime runtime = runtimeOf(way)) {
            for (String each : List.of("tea", "rum")) {
                text("next", each).saveAs(top + "/model");

                assertEquals(each, read(runtime.spawn(StudioCalls.same(model)).join()));
                assertEquals(each, read(model));
                Files.delete(model.path());
                assertEquals(each, read(model));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aResultThatTheProgramHasEditedCountsWithItsEdit(Way way) throws Exception {
        try (DistributedRuntime runtime = runtimeOf(way)) {
            DataFile result =
                    runtime.spawn(StudioCalls.upper(object("in/a", "tea"))).join();
            Files.writeString(result.path(), "gin");

            assertEquals("GIN", read(runtime.spawn(StudioCalls.upper(result)).join()));
            result.saveAs(top + "/out/a");
        }
        assertEquals("gin", output("a"));
    }

    @Test
    void aChangedInputOrKeptResultRunsAgain() throws Exception {
        for (String each : List.of("a", "b", "c")) {
            object("in/" + each, "tea");
        }
        ClusterRuntime runtime = start();
        runBatch(runtime, top + "/kept");
        object("in/a", "rum");
        object(
                "kept/"
                        + keysBelow("kept").stream()
                                .filter(key -> key.endsWith("/0/b"))
                                .findFirst()
                                .orElseThrow(),
                "GIN");

        assertEquals(1, runBatch(runtime, top + "/kept"));
        assertEquals("RUMTEATEA", output("a") + output("b") + output("c"));
    }

    @Test
    void aFolderRemembersTheResultsOfObjectsToo() throws Exception {
        object("in/a", "tea");
        ClusterRuntime runtime = start();
        runBatch(runtime, folder + "/kept");
        object("out/a", "edited");

        assertEquals(1, runBatch(runtime, folder + "/kept"));
        assertEquals("TEA", output("a"));
    }

    @Test
    void aResultIsAnArgumentWithoutLeavingTheStore() throws Exception {
        ClusterRuntime runtime = start();
        DataFile first = runtime.spawn(StudioCalls.upper(object("in/a", "tea"))).join();

        assertEquals(
                6,
                runtime.spawn(StudioCalls.sizes(first, object("in/b", "rum"))).join());
        assertEquals(0, travelledBytes());
    }

    @Test
    void whatIsNoFileIsRefusedWithTheRemedy() throws Exception {
        DataFile parts =
                start().spawn(StudioCalls.split(object("in/lines", "a"))).join();

        assertHas(
                assertThrows(IOException.class, () -> parts.saveAs(top + "/out/parts"))
                        .getMessage(),
                "pack it");
        assertHas(
                assertThrows(IOException.class, () -> text("a", "").saveAs("s3://mistyped/a"))
                        .getMessage(),
                "create the bucket");
        assertEquals(List.of("a", "empty"), namesIn(parts.path()));
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> parts.saveAs(top + "/out/"))
                        .getMessage(),
                "add the name");
        assertHas(
                assertThrows(IOException.class, () -> DataFile.list(top + "/inn"))
                        .getMessage(),
                "no key begins");
    }
}
