package dev.hypha.samples.quickstart;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/// Some bytes of a file in UTF-8. A word at the border of two ranges belongs to the first.
///
/// @param file its URI
/// @param entry its entry if it is a zip, or else empty
/// @param from the first byte
/// @param to the byte after the last
public record FileRange(String file, String entry, long from, long to) {
    private static final int BLOCK_BYTES = 256 << 10;

    /// They stay open, because reading the index of a zip takes longer than counting a shard.
    private static final Map<String, ZipFile> ZIPS = new HashMap<>();

    FileRange between(long start, long end) {
        return new FileRange(file, entry, start, end);
    }

    /// Reads the text in blocks of whole words.
    void read(Consumer<String> blocks) {
        try (InputStream in = open()) {
            in.skipNBytes(from);
            long at = from == 0 ? 0 : from + toEndOfWord(in, 0).length;
            while (at <= to) {
                byte[] block = toEndOfWord(in, (int) Math.min(BLOCK_BYTES, to - at));
                if (block.length == 0) {
                    return;
                }
                blocks.accept(new String(block, StandardCharsets.UTF_8));
                at += block.length;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads so many bytes, and on through the next one that cannot be part of a letter.
    private static byte[] toEndOfWord(InputStream in, int count) throws IOException {
        byte[] bytes = new byte[count];
        int size = in.readNBytes(bytes, 0, count);
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (size == bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * size + 1);
            }
            bytes[size++] = (byte) next;
            if (next <= Byte.MAX_VALUE && !Character.isLetter(next)) {
                break;
            }
        }
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    private InputStream open() throws IOException {
        if (entry.isEmpty()) {
            return Files.newInputStream(Path.of(URI.create(file)));
        }
        ZipFile zip = zip(file);
        return zip.getInputStream(zip.getEntry(entry));
    }

    static synchronized ZipFile zip(String file) throws IOException {
        @Nullable ZipFile zip = ZIPS.get(file);
        if (zip == null) {
            zip = new ZipFile(Path.of(URI.create(file)).toFile());
            ZIPS.put(file, zip);
        }
        return zip;
    }
}
