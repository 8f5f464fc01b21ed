package dev.hypha.coordination.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// The content of one file of Ratis' log. It has a header, and then for each entry its length as a varint, its bytes
/// and a CRC-32C of both. Zeros fill the rest of the file.
final class SegmentFile {
    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-\\d+)");
    private static final byte[] HEADER = "RaftLog1".getBytes(UTF_8);
    private static final int SECTOR_BYTES = 512;
    private static final int VARINT_BYTES_MAX = 5;

    /// The first byte of each entry that a leader has appended: the tag of its term.
    private static final byte TERM_TAG = 8;

    private final byte[] bytes;
    private final List<LogEntryProto> entries = new ArrayList<>();
    private final long firstIndex;
    private int wholeBytes;

    /// Where an entry would be, by its length.
    private record Frame(int start, int body, long end) {}

    SegmentFile(Path file) throws IOException {
        bytes = Files.readAllBytes(file);
        firstIndex = firstIndexOf(file);
        if (bytes.length >= HEADER.length && Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            wholeBytes = HEADER.length;
            for (Frame frame = frameAt(wholeBytes);
                    entryIn(frame).map(entries::add).isPresent();
                    frame = frameAt(wholeBytes)) {
                wholeBytes = (int) frame.end();
            }
        }
    }

    /// The files of the log in the folder of a group, in order.
    static List<Path> listIn(Path group) throws IOException {
        try (Stream<Path> files = Files.list(group.resolve("current"))) {
            return files.filter(
                            each -> NAME.matcher(each.getFileName().toString()).matches())
                    .sorted(Comparator.comparingLong(SegmentFile::firstIndexOf))
                    .toList();
        }
    }

    static boolean isOpen(Path file) {
        return file.getFileName().toString().startsWith("log_inprogress_");
    }

    static long firstIndexOf(Path file) {
        return Long.parseLong(NAME.matcher(file.getFileName().toString()).replaceFirst("$1$2"));
    }

    /// The entries before the first flaw.
    List<LogEntryProto> entries() {
        return entries;
    }

    /// The index of the entry that follows the whole ones.
    long nextIndex() {
        return firstIndex + entries.size();
    }

    /// The position after the whole entries.
    int wholeBytes() {
        return wholeBytes;
    }

    /// Whether anything but zeros follows the whole entries.
    boolean hasFlaw() {
        return !isZero(wholeBytes, bytes.length);
    }

    /// Whether a whole entry comes after the flaw.
    boolean continuesAfterFlaw() {
        return IntStream.range(wholeBytes + 1, bytes.length)
                .filter(position -> bytes[position] != 0)
                .mapToObj(this::frameAt)
                .filter(frame -> frame.body() < bytes.length && bytes[frame.body()] == TERM_TAG)
                .anyMatch(frame -> entryIn(frame)
                        .filter(entry -> entry.getIndex() >= nextIndex())
                        .isPresent());
    }

    /// Whether the flawed entry lacks its end or a sector, as it does if not all of it has reached the disk.
    boolean flawIsUnwritten() {
        long end = wholeBytes == 0 ? HEADER.length : frameAt(wholeBytes).end();
        if (end > bytes.length) {
            return !continuesAfterFlaw(); // otherwise its length is damaged
        }
        for (int from = wholeBytes; from < end; from = nextSector(from)) {
            if (isZero(from, Math.min(nextSector(from), bytes.length))) {
                return true;
            }
        }
        return isZero((int) end - 1, bytes.length);
    }

    private static int nextSector(int position) {
        return (position / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private boolean isZero(int from, int to) {
        return IntStream.range(from, to).allMatch(position -> bytes[position] == 0);
    }

    private Frame frameAt(int start) {
        long length = 0;
        int body = start;
        while (body < bytes.length && body - start < VARINT_BYTES_MAX) {
            length |= (bytes[body] & 0x7fL) << (7 * (body - start));
            if (bytes[body++] >= 0) {
                break;
            }
        }
        return new Frame(start, body, body + length + Integer.BYTES);
    }

    private Optional<LogEntryProto> entryIn(Frame frame) {
        if (frame.end() > bytes.length || bytes[frame.start()] == 0) {
            return Optional.empty();
        }
        int checksumAt = (int) frame.end() - Integer.BYTES;
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, frame.start(), checksumAt - frame.start());
        if ((int) checksum.getValue() != ByteBuffer.wrap(bytes).getInt(checksumAt)) {
            return Optional.empty();
        }
        try {
            return Optional.of(LogEntryProto.parser().parseFrom(bytes, frame.body(), checksumAt - frame.body()));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
