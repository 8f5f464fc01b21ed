package dev.hypha.blobs;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.ProgramFailedException;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a [DataFile] means, wherever its call runs.
abstract class FilesContract extends FileFixture {
    abstract DistributedRuntime runtime();

    @Test
    void aResultIsAtTheCallerAndMovesToItsTarget() throws Exception {
        DataFile result =
                runtime().spawn(StudioCalls.upper(text("a.txt", "tea"))).join();
        Path temporary = result.path();
        Path target = text("out/b.txt", "old").path();

        assertEquals("a.txt", result.name());
        assertEquals(DataFile.of(target), result.saveAs(target));
        assertEquals("TEA", read(result.saveAs(folder.resolve("out/new/c.txt"))));
        assertEquals("TEA", Files.readString(target));
        assertEquals(List.of("b.txt", "new", "new/c.txt"), namesIn(folder.resolve("out")));
        assertFalse(Files.exists(temporary.getParent()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 63 << 10, (63 << 10) + 1, 9_000_000})
    void anySizeArrivesUnchanged(int bytes) throws Exception {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        Path file = Files.write(folder.resolve("data"), content);

        assertEquals(
                -1,
                Files.mismatch(
                        file,
                        runtime()
                                .spawn(StudioCalls.same(DataFile.of(file)))
                                .join()
                                .path()));
    }

    @Test
    @Tag("trial")
    void manyFilesKeepTheirNames() throws Exception {
        // Without UTF-8 in its locale, a JVM can name no other script.
        String script = System.getProperty("native.encoding").equals("UTF-8") ? "Übung 練習.txt" : "plain.txt";
        List<String> names = List.of("two words.txt", "-i", script, ".hidden", "a\\b\n'$x'");
        List<DataFile> inputs = IntStream.range(0, Trial.size(200, 10_000))
                .mapToObj(i -> text(i / names.size() + "/" + names.get(i % names.size()), ("file " + i).repeat(1_000)))
                .toList();
        try (JoinScope<DataFile> scope = runtime().scope()) {
            for (var each : scope.eachInput(inputs, StudioCalls::upperPooled)) {
                DataFile result = each.outcome().orThrow();
                assertEquals(each.input().name(), String.valueOf(result.path().getFileName()));
                assertEquals(read(each.input()).toUpperCase(Locale.ROOT), read(result));
            }
            assertEquals(inputs.size(), scope.counts().succeeded());
        }
    }

    @Test
    void aTextNamesAFolderOrAFile() throws Exception {
        List<DataFile> files = List.of(text("in/a", "tea"), text("in/b", "rum"));
        text("in/deeper/c", "gin");
        assertEquals(files, DataFile.list(folder + "/in/"));

        DataFile saved = runtime()
                .spawn(StudioCalls.upper(DataFile.at(folder + "/in/a")))
                .join()
                .saveAs(folder + "/out//a");

        assertEquals(DataFile.of(folder.resolve("out/a")), saved);
        assertEquals("TEA", read(saved));
        assertThrows(NoSuchFileException.class, () -> DataFile.list(folder + "/absent"));
        for (String each : List.of("gs://films/a", "s3:/films/a")) {
            assertHas(
                    assertThrows(IllegalArgumentException.class, () -> saved.saveAs(each))
                            .getMessage(),
                    "s3://");
        }
    }

    @Test
    void filesLieWithinRecordsListsAndMaps() throws Exception {
        DataFile first = text("1/photo", "one");
        Studio.Album album =
                new Studio.Album("trip", List.of(first, text("2/photo", "two"), first), Map.of("map", text("m", "")));

        Studio.Album back = runtime().spawn(StudioCalls.sameAlbum(album)).join();

        assertEquals("one", read(back.photos().get(0)));
        assertEquals("two", read(back.photos().get(1)));
        assertEquals(back.photos().get(0), back.photos().get(2));
        assertEquals("", read(back.extras().get("map")));
    }

    @Test
    void aFolderTravelsWithItsProgramsAndInnerLinks() throws Exception {
        Path tool = text("kit/bin/tool", "#!/bin/sh").path();
        assertTrue(tool.toFile().setExecutable(true));
        Files.createDirectory(folder.resolve("kit/empty"));
        Files.createSymbolicLink(folder.resolve("kit/latest"), Path.of("bin/tool"));

        Path back = runtime()
                .spawn(StudioCalls.same(DataFile.of(folder.resolve("kit/."))))
                .join()
                .path();

        assertTrue(back.endsWith("kit"));
        assertEquals(List.of("bin", "bin/tool", "empty", "latest"), namesIn(back));
        assertTrue(Files.isExecutable(back.resolve("bin/tool")));
        assertEquals("#!/bin/sh", Files.readString(back.resolve("latest")));
    }

    @Test
    void aLinkIsNotFollowedOutOfItsFolderOrInACircle() throws Exception {
        DataFile kit = DataFile.of(Files.createDirectory(folder.resolve("kit")));
        Path link = Files.createSymbolicLink(
                folder.resolve("kit/key"), text("secret", "x").path());
        assertFails(runtime().spawn(StudioCalls.same(kit)), "HYP-FILE-001", link.toString(), "leads out of its folder");
        assertEquals(
                "x", read(runtime().spawn(StudioCalls.same(DataFile.of(link))).join()));

        Files.delete(link);
        Files.createSymbolicLink(link, Path.of("."));
        assertFails(runtime().spawn(StudioCalls.same(kit)), "HYP-FILE-001", "a folder that contains it");
    }

    @Test
    void aFolderOfResultsReplacesOnlyOneThatLosesNothing() throws Exception {
        Path out = folder.resolve("out");
        text("out/a", "old");
        runtime().spawn(StudioCalls.split(text("lines", "a\nb"))).join().saveAs(out);
        assertEquals(List.of("a", "b", "empty"), namesIn(out));
        assertEquals("a", Files.readString(out.resolve("a")));

        DataFile fewer = runtime().spawn(StudioCalls.split(text("lines", "a"))).join();
        assertHas(assertThrows(IOException.class, () -> fewer.saveAs(out)).getMessage(), "HYP-FILE-005", "it has b");
        assertHas(
                assertThrows(IOException.class, () -> text("f", "").saveAs(out)).getMessage(), "it is a folder");
        assertEquals(List.of("f", "lines", "out", "out/a", "out/b", "out/empty"), namesIn(folder));
    }

    @Test
    void aMissingFileFailsOnlyItsCall() throws Exception {
        DataFile absent = DataFile.of(folder.resolve("absent.avi"));
        assertFalse(assertFails(runtime().spawn(StudioCalls.same(absent)), "HYP-FILE-001", absent.toString())
                .mayHaveRun());
        assertTrue(assertFails(runtime().spawn(StudioCalls.missing()), "HYP-FILE-001", "result", "forgotten.txt")
                .mayHaveRun());
    }

    /// Spawns a call behind so many that its file does not travel before the gate opens.
    private JoinHandle<Long> spawnHeldBack(DataFile input) {
        NodeId worker = runtime().nodes().stream()
                .filter(NodeInfo::runsCalls)
                .findFirst()
                .orElseThrow()
                .id();
        for (int i = 0; i <= AHEAD; i++) {
            var _ = runtime().spawn(onOne(sparse("before/" + i, 3 << 20), worker));
        }
        return runtime().spawn(onOne(input, worker));
    }

    private Call<Long> onOne(DataFile input, NodeId worker) {
        Call<Long> call = StudioCalls.sizeAlone(gate(), input, new byte[0]);
        return call.on(call.placement().pinnedTo(worker));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rewritten", "rewritten with its time", "deleted"})
    void aFileThatChangesBeforeItHasTravelledFailsItsCall(String how) throws Exception {
        DataFile input = text("input", "tea");
        FileTime time = Files.getLastModifiedTime(input.path());
        JoinHandle<Long> call = spawnHeldBack(input);
        Files.writeString(input.path(), "rum");
        switch (how) {
            case "deleted" -> Files.delete(input.path());
            case "rewritten with its time" -> Files.setLastModifiedTime(input.path(), time);
            default -> {}
        }
        Studio.gate(gate()).open.countDown();
        assertFails(call, "HYP-FILE-001", input + " was " + (how.equals("deleted") ? "deleted" : "changed"));
    }

    @Test
    void eachCallSeesItsFileAsItWasAtSpawnOrFails() throws Exception {
        List<JoinHandle<DataFile>> calls = new ArrayList<>();
        for (int i = 10; i < 60; i++) {
            calls.add(runtime().spawn(StudioCalls.upper(text("reused", "v" + i))));
        }
        assertEquals("V59", read(calls.getLast().join()));
        for (int i = 10; i < 60; i++) {
            try {
                assertEquals("V" + i, read(calls.get(i - 10).join()));
            } catch (CallFailedException e) {
                assertEquals(
                        e.failure().mayHaveRun() ? "HYP-FILE-003" : "HYP-FILE-001",
                        e.failure().code());
            }
        }
    }

    @Test
    void theNameOfANewFolderMayEndWithADot() throws Exception {
        runtime().spawn(StudioCalls.split(text("lines", "a"))).join().saveAs(folder.resolve("new/."));
        assertEquals("a", Files.readString(folder.resolve("new/a")));
    }

    @Test
    void aCallKeepsItsResourcesUntilAResultOutsideItsFolderHasTravelled() throws Exception {
        try (JoinScope<DataFile> scope = runtime().scope()) {
            String path = folder.resolve("fixed-").toString();
            for (var each :
                    scope.eachInput(IntStream.range(10, 40).boxed().toList(), i -> StudioCalls.writeTo(path, i))) {
                assertEquals("" + each.input(), read(each.outcome().orThrow()));
            }
        }
    }

    @Test
    @Tag("process")
    void aNameThatJavaCannotDecodeFailsItsCall() throws Exception {
        Process touch = new ProcessBuilder("sh", "-c", "mkdir old; touch \"old/$(printf 'caf\\351')\"")
                .directory(folder.toFile())
                .start();
        assertEquals(0, touch.waitFor());
        try (var old = Files.list(folder.resolve("old"))) {
            for (Path each : List.of(folder.resolve("old"), old.findAny().orElseThrow())) {
                assertFails(
                        runtime().spawn(StudioCalls.same(DataFile.of(each))),
                        "HYP-FILE-001",
                        "old/caf",
                        "its name is not");
            }
        }
    }

    @Test
    void aTargetKeepsItsLinkAndItsMode() throws Exception {
        Path real = text("disk/secret", "old").path();
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-------"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), real);
        runtime().spawn(StudioCalls.upper(text("a", "tea"))).join().saveAs(link);
        assertEquals("TEA", Files.readString(real));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(real)));

        Path toFolder = Files.createSymbolicLink(folder.resolve("out"), Files.createDirectory(folder.resolve("large")));
        runtime().spawn(StudioCalls.split(text("lines", "a"))).join().saveAs(toFolder.resolve("."));
        assertEquals(List.of("a", "empty"), namesIn(folder.resolve("large")));
    }

    @Test
    void aSocketIsNoTargetAndTheResultStays() throws Exception {
        DataFile result = runtime().spawn(StudioCalls.upper(text("a", "tea"))).join();
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
            assertHas(
                    assertThrows(IOException.class, () -> result.saveAs(folder.resolve("s")))
                            .getMessage(),
                    "a device or a pipe");
        }
        assertEquals("TEA", read(result));
    }

    @Test
    void whatIsNotSavedGoesWithTheScope() throws Exception {
        DataFile unsaved;
        Path temporary;
        try (JoinScope<DataFile> scope = runtime().scope()) {
            unsaved = scope.spawn(StudioCalls.upper(text("a", "a"))).join();
            temporary = unsaved.path();
            scope.spawn(StudioCalls.upper(text("b", "b"))).join().saveAs(folder.resolve("kept"));
        }
        assertFalse(Files.exists(temporary.getParent()));
        assertEquals("B", Files.readString(folder.resolve("kept")));
        assertHas(
                assertThrows(IOException.class, () -> unsaved.saveAs(folder.resolve("late")))
                        .getMessage(),
                "save it before its scope");
    }

    @Test
    void aResultIsTheArgumentOfTheNextCallAlsoIfItIsSavedMeanwhile() throws Exception {
        DataFile first = runtime().spawn(StudioCalls.upper(text("a", "tea"))).join();
        JoinHandle<Long> second = spawnHeldBack(first);
        assertEquals("TEA", read(first.saveAs(folder.resolve("saved"))));
        Studio.gate(gate()).open.countDown();
        assertEquals(3, second.join());
    }

    @Test
    void eachAttemptHasANewFolderThatEndsWithIt() throws Exception {
        Studio.Gate gate = Studio.gate(gate());
        JoinHandle<Void> cancelled = runtime().spawn(StudioCalls.failInFolder(gate()));
        Await.until(() -> gate.folders.size() == 1);
        cancelled.cancel();
        assertFails(cancelled, "HYP-CALL-006");
        gate.open.countDown();

        var retried = StudioCalls.failInFolder(gate()).retrying(RetryPolicy.upTo(2));
        assertThrows(IOException.class, () -> runtime().spawn(retried).joinRethrowing(IOException.class));
        assertEquals(3, gate.folders.stream().distinct().count());
        assertEquals(
                List.of(),
                gate.folders.stream().map(Path::getParent).filter(Files::exists).toList());
    }

    @Test
    void aNestedCallGetsAndReturnsFiles() throws Exception {
        assertFails(runtime().spawn(StudioCalls.nestedInScope(text("b", ""))), "HYP-FILE-001", "before its scope");
        assertEquals(
                "TEA",
                read(runtime().spawn(StudioCalls.nested(text("a", "tea"))).join()));
    }

    @Test
    void aCallThatOutlastsItsCallerOrItsWorkerIsRefusedWithTheRemedy() {
        DataFile input = text("a", "tea");
        assertHas(
                assertThrows(IllegalArgumentException.class, () -> runtime().detach(StudioCalls.digest(input)))
                        .getMessage(),
                "HYP-FILE-004 a detached call",
                "shared disk");
        assertFails(runtime().spawn(StudioCalls.upper(input).idempotencyKey("k")), "HYP-FILE-004", "remembers");
        assertFails(runtime().spawn(StudioCalls.describe(input)), "HYP-WIRE-004", "HYP-FILE-004", "as an Object");
    }

    @Test
    @Tag("process")
    void aProgramRunsInTheFolderAndItsOutputIsAFile() throws Exception {
        DataFile input = text("-n 'a'", "tea");
        List<String> script = List.of("sh", "-c", "cat; ls -A; cat \"$0\"; echo noise >&2");
        assertEquals("tea", read(runtime().spawn(StudioCalls.run(script, input)).join()));

        var failing = StudioCalls.run(List.of("sh", "-c", "seq 5000 >&2; echo no such codec >&2; exit 3"), input);
        ProgramFailedException failed = assertThrows(
                ProgramFailedException.class,
                () -> runtime().spawn(failing).joinRethrowing(ProgramFailedException.class));
        assertEquals(3, failed.exitCode());
        assertHas(failed.getMessage(), "sh has ended with exit code 3: 4992\n", "5000\nno such codec");

        var absent = runtime().spawn(StudioCalls.run(List.of("no-such-program -i"), input));
        assertHas(assertThrows(CallFailedException.class, absent::join).getMessage(), "cannot start", "each word");
    }
}
