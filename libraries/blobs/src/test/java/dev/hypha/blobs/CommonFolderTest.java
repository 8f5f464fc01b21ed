package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.Call;
import dev.hypha.DataFile;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which files stay in a common folder, and what is left there.
class CommonFolderTest extends FileFixture {
    private static final FileTime YESTERDAY = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));

    /// That of the result in the fixture, which an archive would round.
    private static final FileTime RESULT_TIME = FileTime.from(Instant.ofEpochSecond(1_799_125_174, 49_323_073));

    private Path common;
    private Nodes nodes;

    @BeforeEach
    void makeFolder() throws IOException {
        common = Files.createDirectory(folder.resolve("common"));
    }

    @AfterEach
    void stop() {
        Studio.gate(gate()).open.countDown();
        Optional.ofNullable(nodes).ifPresent(Nodes::close);
    }

    private ClusterRuntime start(ClusterSetup more) {
        nodes = Nodes.start(2, folder, ", common-folders: ['" + common + "']", (name, node) -> {
            Nodes.PATIENT.configure(name, node);
            more.configure(name, node);
        });
        return nodes.cluster().client();
    }

    private ClusterRuntime start() {
        return start(new ClusterSetup.None());
    }

    private long travelledBytes() {
        return Stream.of(
                        "node-1", "node-2", nodes.cluster().client().self().id().name())
                .mapToLong(node -> nodes.metric(node, "files.received"))
                .sum();
    }

    private DataFile old(String name, String content) throws IOException {
        return DataFile.of(Files.setLastModifiedTime(text(name, content).path(), YESTERDAY));
    }

    @Test
    void neitherAnArgumentNorAResultTravelsAndSavingIsARename() throws Exception {
        DataFile result =
                start().spawn(StudioCalls.upper(text("common/in/a", "tea"))).join();
        Object inode = Files.getAttribute(result.path(), "unix:ino");

        DataFile saved = result.saveAs(common.resolve("out/a"));

        assertEquals("TEA", read(saved));
        assertEquals(inode, Files.getAttribute(saved.path(), "unix:ino"));
        assertEquals(0, travelledBytes());
    }

    @Test
    void filesElsewhereTravelAlsoBehindALink() throws Exception {
        DataFile outside = text("outside", "rum");
        DataFile link = DataFile.of(Files.createSymbolicLink(common.resolve("link"), outside.path()));
        ClusterRuntime client = start();

        // On one worker, because a call that moves to another takes its files along.
        assertEquals(7, nodes.run("node-1", StudioCalls.sizes(text("common/model", "four"), outside)));
        assertEquals(3, travelledBytes());
        assertFalse(client.spawn(StudioCalls.pathOf(link)).join().startsWith(common.toString()));
    }

    @Test
    void aLinkToTheFolderLeadsToItsDeclaredPath() throws Exception {
        DataFile input = text("common/in/a", "tea");
        Path link = Files.createSymbolicLink(folder.resolve("mine"), common.resolve("in"));

        assertEquals(
                input.toString(),
                start().spawn(StudioCalls.pathOf(DataFile.of(link.resolve("a"))))
                        .join());
    }

    @Test
    void aWorkerWithOtherFoldersGetsCopies() throws Exception {
        Path other = Files.createDirectory(folder.resolve("other"));
        start((name, node) -> {
            if (name.equals("node-2")) {
                node.commonFolders(List.of(other));
            }
        });

        assertEquals("TEA", read(nodes.run("node-2", StudioCalls.upper(old("common/a", "tea")))));
        assertEquals(6, travelledBytes());
    }

    @Test
    void aCallFailsIfItsInputChangesWhileItRuns() throws Exception {
        DataFile input = text("common/input", "tea");
        JoinHandle<String> reader = start().spawn(StudioCalls.digestAfter(gate(), input));
        Await.until(() -> !Studio.gate(gate()).folders.isEmpty());

        Files.writeString(input.path(), "rum");
        Studio.gate(gate()).open.countDown();

        assertFails(reader, "HYP-FILE-003", input + " was changed");
    }

    @Test
    void aCallFailsIfItWritesIntoAFolderThatItHasGot() throws Exception {
        DataFile project =
                DataFile.of(text("common/project/source", "tea").path().getParent());

        assertFails(start().spawn(StudioCalls.buildIn(project)), "HYP-FILE-003", project + " was changed");
    }

    @Test
    void theCommonFolderAsAnArgumentHasNoResultsOfOtherCalls() throws Exception {
        ClusterRuntime client = start();
        var _ = client.spawn(StudioCalls.upper(text("common/a", "tea"))).join();

        assertEquals(
                List.of("a"),
                namesIn(client.spawn(StudioCalls.same(DataFile.of(common)))
                        .join()
                        .path()));
    }

    @Test
    void aResultThatWasNotSavedIsRememberedByItsContent() throws Exception {
        ClusterRuntime client = start();
        Call<DataFile> first = StudioCalls.same(text("a", "tea"));
        runBatch(client.spawn(first).join());

        assertEquals(1, runBatch(client.spawn(first).join()));
    }

    @Test
    void whatKilledWorkersAndProgramsHaveLeftGoes() throws Exception {
        Path results = start().spawn(StudioCalls.upper(text("a", "tea")))
                .join()
                .path()
                .getParent()
                .getParent();
        String ofKilledProgram = results.getFileName().toString().replaceFirst("\\d+$", "123456789012");
        text(results + "/of-a-killed-worker/a", "T");
        nodes.close();
        assertEquals(List.of(), namesIn(common));

        text("common/" + ofKilledProgram + "/lock", "");
        text("common/" + ofKilledProgram + "/result/a", "T");
        text("common/.hypha-results-elsewhere-123456789012/lock", "");
        var _ = start().spawn(StudioCalls.upper(text("a", "tea"))).join();
        nodes.close();

        assertEquals(
                List.of(".hypha-results-elsewhere-123456789012", ".hypha-results-elsewhere-123456789012/lock"),
                namesIn(common));
    }

    /// Returns how many results it has found.
    private long runBatch(boolean keepsResults, DataFile... inputs) throws Exception {
        try (JoinScope<DataFile> scope =
                nodes.cluster().client().<DataFile>scope().remember(common.resolve("kept"))) {
            if (keepsResults) {
                var _ = scope.keepResults();
            }
            for (var each : scope.eachInput(List.of(inputs), StudioCalls::upper)) {
                each.outcome()
                        .orThrow()
                        .saveAs(common.resolve("out").resolve(each.input().name()));
            }
            return scope.remembered();
        }
    }

    private long runBatch(DataFile... inputs) throws Exception {
        return runBatch(false, inputs);
    }

    private String output(String name) throws IOException {
        return Files.readString(common.resolve("out").resolve(name));
    }

    @Test
    void aRememberedInputCountsByItsPathSizeAndTime() throws Exception {
        start();
        runBatch(old("common/in/a", "tea"), old("common/in/b", "tea"), old("common/in/c", "tea"));

        assertEquals(1, runBatch(old("common/in/a", "gin")));
        assertEquals(0, runBatch(old("common/moved/a", "rum"), old("common/in/b", "wine"), text("common/in/c", "gin")));
        assertEquals("RUMWINEGIN", output("a") + output("b") + output("c"));
    }

    @Test
    void anOutputIsRestoredIfItWasDeletedAndMadeAgainIfItWasEdited() throws Exception {
        DataFile[] inputs = {old("common/in/a", "tea"), old("common/in/b", "rum")};
        start();
        runBatch(inputs);
        Files.delete(common.resolve("out/a"));
        Files.writeString(common.resolve("out/b"), "GIN");

        assertEquals(1, runBatch(inputs));
        assertEquals("TEARUM", output("a") + output("b"));
    }

    @Test
    void aResultThatWasStoredByItsTimeOpens() throws Exception {
        start();
        Fixtures.unpack(Path.of("src/test/resources/files-2/remembered.zip"), common);
        try (Stream<Path> kept = Files.walk(common.resolve("kept/result-files"))) {
            Files.setLastModifiedTime(
                    kept.filter(Files::isRegularFile).findFirst().orElseThrow(), RESULT_TIME);
        }

        assertEquals(1, runBatch(true, text("in/a", "tea")));
        assertEquals("TEA", output("a"));
    }
}
