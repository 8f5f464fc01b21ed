package dev.hypha.blobs.internal.files;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.blobs.FileListing;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a callee that breaks the rules can read and write at its caller. The test plays that callee.
class CallerFilesTest implements FileCarrier.Wire, FileCarrier.Spawned {
    private static final long TASK = 7;

    @TempDir
    Path folder;

    private final BlockingQueue<FileMessage> answers = new LinkedBlockingQueue<>();
    private final List<Path> results = new CopyOnWriteArrayList<>();
    private final List<String> travels = new CopyOnWriteArrayList<>();
    private FileSnapshot argument;
    private FileDisk disk;
    private CommonResults commonResults;
    private CallerFiles caller;

    @BeforeEach
    void start() throws IOException {
        argument = FileSnapshot.of(Files.writeString(folder.resolve("passed"), "tea"));
        disk = new FileDisk(new NodeId("caller"), folder.resolve("a/b"));
        Path common = Files.createDirectory(folder.resolve("common"));
        commonResults = new CommonResults(List.of(common));
        CommonOffers offers = new CommonOffers(this, new CommonFolders(List.of(common)), commonResults);
        caller = new CallerFiles(
                this,
                disk,
                offers,
                new BucketOffers(this, new BucketResults(Optional.empty())),
                task -> task == TASK ? Optional.of(this) : Optional.empty());
    }

    @AfterEach
    void stop() {
        caller.closed();
        disk.close();
        commonResults.close();
    }

    @Override
    public NodeId peer() {
        return new NodeId("callee");
    }

    @Override
    public boolean peerKnowsCommonFolders() {
        return true;
    }

    @Override
    public boolean peerKnowsAddresses() {
        return true;
    }

    @Override
    public void signal(Consumer<WireWriter> message) {
        byte[] bytes = FileMessageTest.bytesOf(message);
        assertTrue(bytes.length <= 1024);
        answers.add(FileMessage.read(FileMessageTest.readerOf(bytes)));
    }

    @Override
    public void send(Consumer<WireWriter> message, Runnable whenGone) {
        answers.add(FileMessage.read(FileMessageTest.readerOf(FileMessageTest.bytesOf(message))));
        whenGone.run();
    }

    @Override
    public Optional<FileSnapshot> argument(String key) {
        return Optional.of(argument).filter(_ -> key.equals("ab"));
    }

    @Override
    public Runnable travels() {
        travels.add("begun");
        return () -> travels.add("ended");
    }

    @Override
    public Optional<StoredObject> object(String key) {
        return Optional.empty();
    }

    @Override
    public void received(FileReference file, FileCarrier.Received result) {
        results.add(result.place().path());
    }

    private void say(FileMessage... messages) {
        for (FileMessage each : messages) {
            caller.received(FileMessageTest.readerOf(FileMessageTest.bytesOf(each::write)));
        }
    }

    private static FileMessage result(String name) {
        return new FileMessage.Result(1, TASK, new FileReference("key", 2 * FileTree.BLOCK_BYTES, name));
    }

    private static FileMessage file(String name, long bytes) {
        return new FileMessage.Entry(1, FileTree.Kind.FILE, bytes, name);
    }

    private List<Path> files() {
        return FileListing.below(folder)
                .filter(each -> !each.endsWith("lock") && !each.endsWith("passed"))
                .toList();
    }

    private void assertStopped(String why) throws InterruptedException {
        assertHas(assertInstanceOf(FileMessage.Stop.class, answers.take()).why(), why);
        Await.value(this::files, List::isEmpty);
        assertEquals(List.of(), results);
    }

    @Test
    void itReadsOnlyWhatItsCallHas() throws Exception {
        Path other = Files.writeString(folder.resolve("secret"), "x");
        say(new FileMessage.Want(1, TASK + 1, "ab"), new FileMessage.Want(2, TASK, other.toString()));
        say(new FileMessage.Want(3, TASK, FileSnapshot.of(other).identity()), new FileMessage.Want(4, TASK, "ab"));

        for (int transfer = 1; transfer <= 3; transfer++) {
            assertEquals(new FileMessage.Failed(transfer, ""), answers.take());
        }
        assertEquals(new FileMessage.Entry(4, FileTree.Kind.FILE, 3, ""), answers.take());
    }

    @Test
    void aFileThatWaitsBehindAnotherDoesNotHoldItsCall() throws Exception {
        argument = FileSnapshot.of(Files.write(folder.resolve("passed"), new byte[2 * FileSender.WINDOW]));
        say(new FileMessage.Want(1, TASK, "ab"), new FileMessage.Want(2, TASK, "ab"));
        assertInstanceOf(FileMessage.Entry.class, answers.take());
        assertEquals(List.of("begun"), travels);

        say(new FileMessage.Stop(2, "its call has moved"), new FileMessage.Stop(1, "its call has ended"));
        say(new FileMessage.Ack(FileSender.WINDOW), new FileMessage.Want(3, TASK + 1, "ab"));
        Await.until(() -> answers.contains(new FileMessage.Failed(3, "")));
        assertEquals(List.of("begun", "ended"), travels);
    }

    @Test
    void aWholeTreeArrives() throws Exception {
        say(FileMessageTest.MESSAGES.subList(1, 7).toArray(FileMessage[]::new));

        assertEquals(new FileMessage.Done(1), answers.take());
        assertEquals(3, Files.size(results.getFirst().resolve("a")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "../up", "../../../up", "a/b", "a/", ".", "", "FOLDER/absolute", "nul\0"})
    void theNameOfAResultStaysInItsFolder(String name) throws Exception {
        say(result(name.replace("FOLDER", folder.toString())), file("", 0), new FileMessage.End(1, 0));
        assertStopped("cannot write");
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "../up", "./a", "FOLDER/absolute", "a//b", "nul\0", ""})
    void theNamesWithinAResultStayInIt(String name) throws Exception {
        say(result("out"), new FileMessage.Entry(1, FileTree.Kind.FOLDER, 0, ""));
        say(file(name.replace("FOLDER", folder.toString()), 0), new FileMessage.End(1, 0));
        assertStopped("cannot write");
    }

    @Test
    void aResultIsAsLargeAsAnnouncedAndHasItsChecksum() throws Exception {
        FileMessage three = new FileMessage.Data(1, new byte[3]);
        say(result("out"), file("", 1 << 20));
        assertStopped("fewer bytes");
        say(result("out"), file("", 2), three);
        assertStopped("fewer bytes");
        say(result("out"), file("", 4), three, new FileMessage.End(1, 0));
        assertStopped("left out 1 bytes");
        say(result("out"), file("", 3), three, new FileMessage.End(1, 0));
        assertStopped("damaged");
    }

    @Test
    void aResultNeedsItsCallAndRoom() throws Exception {
        say(new FileMessage.Result(1, TASK + 1, new FileReference("key", 4096, "out")), file("", 0));
        assertStopped("expects no file");
        say(new FileMessage.Result(1, TASK, new FileReference("key", 1L << 50, "練".repeat(1000))));
        assertStopped("練");
    }

    /// A thread of the caller that throws fails the test.
    @Test
    void damagedMessagesEndOnlyTheirConnectionOrTheirTransfer() throws Exception {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            for (FileMessage each : FileMessageTest.MESSAGES) {
                byte[] bytes = FileMessageTest.bytesOf(each::write);
                if (random.nextInt(6) == 0) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                } else if (random.nextInt(20) == 0) {
                    bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
                }
                try {
                    caller.received(FileMessageTest.readerOf(bytes));
                } catch (WireException e) {
                    assertHas(e.getMessage(), "HYP-WIRE-");
                }
            }
            if (round % 200 == 199) { // so that no window overflows
                say(new FileMessage.Result(-round, TASK + 1, new FileReference("", 0, "end")));
                long last = -round;
                Await.until(() -> answers.stream()
                        .anyMatch(it -> it instanceof FileMessage.Stop stop && stop.transfer() == last));
            }
        }
        caller.closed();
        Await.until(() -> files().stream().allMatch(file -> results.stream().anyMatch(file::startsWith)));
    }

    @Test
    void aCalleeLearnsNoPathOutsideOfTheCommonFolders() throws Exception {
        say(new FileMessage.Locate(1, TASK, "ab"), new FileMessage.Locate(2, TASK + 1, ""));

        assertEquals(FileMessage.Location.none(1), answers.take());
        assertEquals(FileMessage.Location.none(2), answers.take());
    }

    @Test
    void aCalleeGetsNoAddressButForTheFilesOfItsCall() throws Exception {
        FileReference file = new FileReference("key", 4096, "out");
        say(new FileMessage.Sign(1, TASK, "ab"), new FileMessage.Sign(2, TASK, "s3://films/secret"));
        say(new FileMessage.Upload(3, TASK + 1, file, 3, 1), new FileMessage.Upload(4, TASK, file, 4097, 1));
        say(new FileMessage.Upload(5, TASK, file, 3, 1), new FileMessage.Uploaded(6, List.of("ef")));

        for (int transfer = 1; transfer <= 4; transfer++) {
            assertEquals(FileMessage.Address.none(transfer, 0), answers.take());
        }
        assertEquals(FileMessage.Address.none(5, FileMessage.Address.NEVER), answers.take());
        assertEquals(new FileMessage.Stop(6, ""), answers.take());
    }

    @Test
    void aPlacedResultMustBeWholeAndNoLink() throws Exception {
        Path all = commonResults.path().orElseThrow();
        Path passed = folder.resolve("passed");
        String mark = TreeMark.ofResult(FileTree.of(passed));
        Files.createSymbolicLink(all.resolve("linked-folder"), folder);
        Files.createSymbolicLink(Files.createDirectory(all.resolve("link")).resolve("passed"), passed);
        Files.writeString(Files.createDirectory(all.resolve("part")).resolve("passed"), "te");
        Files.writeString(Files.createDirectory(all.resolve("whole")).resolve("passed"), "tea");

        for (String each : List.of("../..", "linked-folder", "link", "part", "whole")) {
            say(new FileMessage.Placed(1, TASK, new FileReference("key", 4096, "passed"), each, mark));
            assertEquals(each.equals("whole"), answers.take() instanceof FileMessage.Done, each);
        }
        assertEquals(List.of(all.resolve("whole/passed")), results);
    }
}
