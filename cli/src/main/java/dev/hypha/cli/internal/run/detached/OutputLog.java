package dev.hypha.cli.internal.run.detached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The standard output and error of a run, in their order. Thread safe.
///
/// A record is a line of a file: `1` or `2` for the stream, a space if a line break followed or else `+`, and the
/// bytes.
/// A *position* counts the bytes of all records so far, and each file is named after that of its first. The oldest
/// files
/// are deleted, so a position may lead to nothing.
public final class OutputLog implements AutoCloseable {
    static final long FILE_BYTES = 8L << 20;

    /// How many of the last files are kept, beside the one that is being written.
    private static final int FILES_KEPT = 8;

    /// The most that [#append] takes.
    static final int CHUNK_BYTES = 8 << 10;

    /// More than the longest record.
    private static final int READ_BYTES = 256 << 10;

    private static final String PREFIX = "output-";

    private final Path folder;
    private final long fileBytes;
    private @Nullable FileChannel file;
    private long fileStart;
    private long position;
    private boolean isClosed;

    /// Whole records.
    ///
    /// @param from the position of the first, which is later than the one asked for if output was dropped
    /// @param text their bytes as characters of ISO 8859-1
    public record Records(long from, String text) {
        long next() {
            return from + text.length();
        }

        /// Writes the bytes as the program has written them.
        void copyTo(PrintStream out, PrintStream err) {
            PrintStream stream = out;
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (int start = 0, end; (end = text.indexOf('\n', start)) >= 0; start = end + 1) {
                if (end - start < 2) {
                    continue; // a machine that crashes may leave anything at the end of a file
                }
                PrintStream next = text.charAt(start) == '1' ? out : err;
                if (!next.equals(stream)) {
                    move(bytes, stream);
                    stream = next;
                }
                bytes.writeBytes(text.substring(start + 2, text.charAt(start + 1) == ' ' ? end + 1 : end)
                        .getBytes(ISO_8859_1));
            }
            move(bytes, stream);
        }

        private static void move(ByteArrayOutputStream bytes, PrintStream stream) {
            stream.writeBytes(bytes.toByteArray());
            stream.flush();
            bytes.reset();
        }
    }

    OutputLog(Path folder, long fileBytes) {
        this.folder = folder;
        this.fileBytes = fileBytes;
    }

    /// Adds what the program has printed. What the disk does not take is dropped, so that the program goes on.
    synchronized void append(boolean isError, byte[] printed, int length) {
        if (isClosed) {
            return;
        }
        ByteBuffer records = ByteBuffer.wrap(encode(isError, printed, length));
        try {
            FileChannel target = file == null || position - fileStart >= fileBytes ? nextFile() : file;
            while (records.hasRemaining()) {
                target.write(records);
            }
        } catch (IOException e) {
            closeFile(); // readers see the gap before the next one
        }
        position += records.limit();
    }

    private static byte[] encode(boolean isError, byte[] printed, int length) {
        ByteArrayOutputStream records = new ByteArrayOutputStream(length + 64);
        for (int start = 0, end = 0; start < length; start = ++end) {
            while (end < length && printed[end] != '\n') {
                end++;
            }
            records.write(isError ? '2' : '1');
            records.write(end < length ? ' ' : '+');
            records.write(printed, start, end - start);
            records.write('\n');
        }
        return records.toByteArray();
    }

    private FileChannel nextFile() throws IOException {
        closeFile();
        List<Long> starts = startsIn(folder);
        for (int i = 0; i < starts.size(); i++) {
            Path old = folder.resolve(PREFIX + starts.get(i));
            long end = i + 1 < starts.size() ? starts.get(i + 1) : position;
            if (end <= position - FILES_KEPT * fileBytes || Files.size(old) == 0) {
                Files.delete(old);
            }
        }
        FileChannel next = FileChannel.open(
                folder.resolve(PREFIX + position), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        file = next;
        fileStart = position;
        return next;
    }

    private void closeFile() {
        try (FileChannel last = file) {
            file = null;
            if (last != null) {
                last.force(false);
            }
        } catch (IOException e) {
            // The name of the next file shows what this one lacks.
        }
    }

    /// Leaves an empty file at the last position, by which readers know whether they have seen all.
    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        closeFile();
        Files.write(folder.resolve(PREFIX + position), new byte[0]);
    }

    /// Returns the next records that are still there; none if the writer has not got further.
    static Records read(Path folder, long position) throws IOException {
        List<Long> starts = startsIn(folder);
        long from = position;
        for (int i = 0; i < starts.size(); i++) {
            long start = starts.get(i);
            if (i + 1 == starts.size() || starts.get(i + 1) > position) {
                from = Math.max(start, position);
                String text = recordsOf(folder.resolve(PREFIX + start), from - start);
                if (!text.isEmpty()) {
                    return new Records(from, text);
                }
            }
        }
        return new Records(from, "");
    }

    private static String recordsOf(Path file, long offset) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            String text =
                    new String(Channels.newInputStream(in.position(offset)).readNBytes(READ_BYTES), ISO_8859_1);
            return text.substring(0, text.lastIndexOf('\n') + 1);
        } catch (NoSuchFileException e) {
            return ""; // the writer has just deleted it
        }
    }

    private static List<Long> startsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(each -> String.valueOf(each.getFileName()))
                    .filter(name -> name.matches(PREFIX + "\\d{1,18}"))
                    .map(name -> Long.valueOf(name.substring(PREFIX.length())))
                    .sorted()
                    .toList();
        }
    }
}
