package dev.hypha.blobs.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The bodies of FILE frames stay as `docs/protocol.md` has them.
class FileMessageTest {
    private static final ValueCodec VALUES = new ForyCodec(CatalogueSet.of());

    static final List<FileMessage> MESSAGES = List.of(
            new FileMessage.Want(1, 7, "ab"),
            new FileMessage.Result(1, 7, new FileReference("cd", 12_288, "two words")),
            new FileMessage.Entry(1, FileTree.Kind.FOLDER, 0, ""),
            new FileMessage.Entry(1, FileTree.Kind.FILE, 3, "a"),
            new FileMessage.Data(1, new byte[] {1, 2, 3}),
            new FileMessage.Entry(1, FileTree.Kind.PROGRAM, 0, "b"),
            new FileMessage.End(1, 0xf130f21e),
            new FileMessage.Failed(1, "gone"),
            new FileMessage.Ack(524_288),
            new FileMessage.Done(1),
            new FileMessage.Stop(1, "full"));

    static byte[] bytesOf(Consumer<WireWriter> message) {
        WireWriter out = new WireWriter(VALUES, ByteBuffer.allocate(64));
        message.accept(out);
        byte[] bytes = new byte[out.buffer().position()];
        out.buffer().get(0, bytes);
        return bytes;
    }

    static WireReader readerOf(byte[] bytes) {
        return new WireReader(VALUES, ByteBuffer.wrap(bytes));
    }

    private static String hexOf(FileMessage message) {
        return HexFormat.of().formatHex(bytesOf(message::write));
    }

    @Test
    void theyAreWrittenAndReadAsInTheFixture() throws IOException {
        assertFixture("files-1", MESSAGES);
    }

    @Test
    void soAreThoseAboutCommonFolders() throws IOException {
        assertFixture(
                "files-2",
                List.of(
                        new FileMessage.Locate(1, 7, "ab"),
                        new FileMessage.Location(1, "/s/a", "ef", true),
                        new FileMessage.Placed(1, 7, new FileReference("cd", 4096, "b"), "f", "ef")));
    }

    @Test
    void soAreThoseAboutSignedAddresses() throws IOException {
        assertFixture(
                "files-3",
                List.of(
                        new FileMessage.Sign(1, 7, "s3-ab"),
                        new FileMessage.Upload(1, 7, new FileReference("cd", 4096, "b"), 3, 1),
                        new FileMessage.Address(1, "https://s/a?b", 3, "ef", "PEM"),
                        new FileMessage.Uploaded(1, List.of("ef", "gh"))));
    }

    private static void assertFixture(String name, List<FileMessage> messages) throws IOException {
        List<String> fixture = Files.readAllLines(Path.of("src/test/resources", name, "messages.hex"));

        assertEquals(fixture, messages.stream().map(FileMessageTest::hexOf).toList());
        assertEquals(
                fixture,
                fixture.stream()
                        .map(line ->
                                hexOf(FileMessage.read(readerOf(HexFormat.of().parseHex(line)))))
                        .toList());
    }
}
