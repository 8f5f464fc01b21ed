package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.DataType;
import dev.hypha.stream.spi.Source;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarksTest {
    private static final List<Mark> MARKS = List.of(
            new Mark(5, 100, 0x01020304, false, true, new FileId(-2, 0xABCD), Mark.Details.NONE),
            new Mark(900, 70_000, -1, true, false, new FileId(7, 2), new Mark.Details(0xFFFFFFFEL, 3, 0xFFFF, 169)),
            new Mark(900, 8, 0, false, false, FileId.UNKNOWN, Mark.Details.NONE));

    /// Checkpoints have these bytes, so they must stay readable.
    private static final String STORED =
            "01d3f9aaffffffff070ac80101020304a180c003fe0de0c508ffffffff07008680f8ffbfaa60fffffffe001000000000";

    @Test
    void theStoredFormStays() {
        assertEquals(STORED, HexFormat.of().formatHex(Marks.write(MARKS.stream())));
        assertEquals(MARKS, Marks.read(HexFormat.of().parseHex(STORED)));
    }

    @Test
    void aChecksumContinuesFromItsValue() {
        byte[] bytes = "123456789".getBytes(UTF_8);
        assertEquals(0xE3069283L, Checksum.extended(Checksum.extended(0, bytes, 0, 4), bytes, 4, 9));
    }

    @Test
    void aGzipFileThatTheSecondReleaseSetAsideStaysUnread(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("log.1.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write("old\n".getBytes(UTF_8));
        }
        int group = Mark.groupOf(Head.hashOf(Files.readAllBytes(file), 4));
        byte[] position = Marks.write(
                Stream.of(new Mark(group, Files.size(file), 0, false, false, FileId.UNKNOWN, Mark.Details.NONE)));
        DataType<String> type = DataType.of(String.class);
        for (int restore = 0; restore < 2; restore++) {
            var context = new Source.Context<>("job", type, 0, 1, List.of(position), Duration.ZERO);
            try (var reader = new FolderReader<>(
                    FileSettings.of(folder).once(), FileFormat.of(LineDecoder.text(type)), context, () -> 0, _ -> {})) {
                assertEquals(List.of(), reader.partitions());
                position = reader.position();
            }
        }
    }
}
