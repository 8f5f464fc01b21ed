package dev.hypha.coordination.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/// The file `synced` in the folder of a group: an index up to which the log is known to be on the disk. It may lag, so
/// only its creation waits for the disk. It is one line of a fixed length, with the version, the index and a CRC-32C.
final class SyncedMark {
    private static final int VERSION = 1;

    private final Path file;
    private long written = Long.MIN_VALUE;

    SyncedMark(Path group) {
        file = group.resolve("synced");
    }

    /// Empty if the file is missing or damaged.
    OptionalLong read() throws IOException {
        String line = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
        if (!line.matches("(?s)\\d [+-]\\d{18} .*")) {
            return OptionalLong.empty();
        }
        long index = Long.parseLong(line.split(" ", -1)[1]);
        return line.equals(lineOf(index)) ? OptionalLong.of(index) : OptionalLong.empty();
    }

    void write(long index) throws IOException {
        if (index <= written) {
            return;
        }
        boolean isFirst = written == Long.MIN_VALUE;
        // After a start, a replica does not know yet what is committed.
        long highest = isFirst ? Math.max(index, read().orElse(index)) : index;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            byte[] line = lineOf(highest).getBytes(UTF_8);
            channel.write(ByteBuffer.wrap(line));
            if (isFirst) {
                channel.truncate(line.length).force(true);
            }
        }
        written = highest;
    }

    private static String lineOf(long index) {
        String content = String.format(Locale.ROOT, "%d %+019d", VERSION, index);
        CRC32C checksum = new CRC32C();
        checksum.update(content.getBytes(UTF_8));
        return content + " " + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n";
    }
}
