package dev.hypha.stream.internal.files;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// The unpacked text of a gzip file. It keeps the bytes of the last read; an earlier offset means unpacking from the
/// start. The text ends where the file is damaged.
final class GzipFile implements OpenFile {
    private static final int BUFFER = 1 << 15;

    private final FileChannel channel;
    private @Nullable InputStream in;
    private byte[] window = {};
    private long windowStart;
    private long size = -1;
    private boolean isCutOff;
    private boolean isCorrupt;

    GzipFile(FileChannel channel) {
        this.channel = channel;
    }

    static boolean begins(byte[] first) {
        return first.length >= 2 && first[0] == 0x1F && first[1] == (byte) 0x8B;
    }

    /// Whether a read has met the end of the file before that of its text.
    boolean isCutOff() {
        return isCutOff;
    }

    /// Why a read has not got all of the text.
    Optional<String> damage() {
        return Optional.of("the file is " + (isCutOff ? "cut off" : "damaged")
                        + "; pack it again, or leave it out with the option 'pattern'")
                .filter(_ -> isCutOff || isCorrupt);
    }

    @Override
    public byte[] read(long from, long to) throws IOException {
        if (from < windowStart) {
            rewind();
        }
        while (windowStart + window.length < from) {
            windowStart += window.length;
            window = new byte[(int) Math.min(BUFFER, from - windowStart)];
            window = Arrays.copyOf(window, unpack(window, 0));
            if (window.length == 0) {
                return window;
            }
        }
        if (to > windowStart + window.length) {
            int kept = (int) (windowStart + window.length - from);
            byte[] next =
                    Arrays.copyOfRange(window, window.length - kept, window.length - kept + Math.toIntExact(to - from));
            int length = unpack(next, kept);
            window = length == next.length ? next : Arrays.copyOf(next, length);
            windowStart = from;
        }
        return Arrays.copyOfRange(window, (int) (from - windowStart), (int) Math.min(window.length, to - windowStart));
    }

    /// Fills an array from a position, and returns up to where it is filled.
    private int unpack(byte[] into, int from) throws IOException {
        int at = from;
        try {
            if (in == null) {
                in = new GZIPInputStream(
                        new FilterInputStream(Channels.newInputStream(channel.position(0))) {
                            @Override
                            public void close() {} // the channel outlives each pass
                        },
                        BUFFER);
            }
            for (int read = 0; at < into.length && read >= 0; at += Math.max(read, 0)) {
                read = in.read(into, at, into.length - at);
            }
        } catch (EOFException e) {
            isCutOff = !isCorrupt;
        } catch (ZipException e) {
            isCorrupt = true;
        }
        return at;
    }

    private void rewind() throws IOException {
        if (in != null) {
            in.close();
        }
        in = null;
        window = new byte[0];
        windowStart = 0;
    }

    /// Unpacks all of the file, the first time.
    @Override
    public long size() throws IOException {
        if (size < 0) {
            rewind();
            size = 0;
            byte[] bytes = new byte[BUFFER];
            for (int length = BUFFER; length == BUFFER; size += length) {
                length = unpack(bytes, 0);
            }
            rewind();
        }
        return size;
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            rewind();
        }
    }
}
