package dev.hypha.text;

import com.github.luben.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.XZInputStream;

/// Unpacks files. Recognizes their format by the first bytes, whatever their names are.
final class Packing {
    private static final int BUFFER = 1 << 16;
    private static final Pattern GZIP = Pattern.compile("1f8b");
    private static final Pattern BZIP2 = Pattern.compile("425a683[1-9](314159265359|177245385090)");
    private static final Pattern XZ = Pattern.compile("fd377a585a00");
    private static final Pattern ZSTD = Pattern.compile("28b52ffd|5.2a4d18");

    /// The first bytes of formats that are not text, with the remedy.
    private record BinaryFormat(String begin, String what) {}

    private static final String UNPACK = "; unpack it, and give the text file in it";
    private static final String EXPORT = "; export it as CSV";
    private static final List<BinaryFormat> BINARY_FORMATS = List.of(
            new BinaryFormat("504b0304", "a ZIP archive or an Excel workbook; unpack it, or save the sheet as CSV"),
            new BinaryFormat("d0cf11e0a1b11ae1", "an old Excel workbook; save the sheet as CSV"),
            new BinaryFormat("377abcaf271c", "a 7z archive" + UNPACK),
            new BinaryFormat("526172211a07", "a RAR archive" + UNPACK),
            new BinaryFormat("04224d18", "packed with lz4; unpack it by 'lz4 -d'"),
            new BinaryFormat("1f9d", "packed with compress; unpack it by 'gzip -d'"),
            new BinaryFormat("50415231", "a Parquet file" + EXPORT),
            new BinaryFormat("4f524300", "an ORC file" + EXPORT),
            new BinaryFormat("4f626a01", "an Avro file" + EXPORT),
            new BinaryFormat("53514c69746520666f726d6174", "an SQLite database; export the table as CSV"),
            new BinaryFormat("25504446", "a PDF; copy the table to a text file"));

    private Packing() {}

    /// Returns the unpacked content of a file.
    ///
    /// @param file the name for error messages
    /// @param raw its bytes
    static InputStream unpack(Path file, InputStream raw) throws IOException {
        byte[] first = raw.readNBytes(16);
        String begin = HexFormat.of().formatHex(first);
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(first), raw);
        if (GZIP.matcher(begin).lookingAt()) {
            return new Unpacked(file, () -> new GzipStream(all));
        } else if (BZIP2.matcher(begin).lookingAt()) {
            return optional(file, "bzip2", "org.apache.commons:commons-compress", () -> Bzip2.open(all));
        } else if (XZ.matcher(begin).lookingAt()) {
            return optional(file, "xz", "org.tukaani:xz", () -> Xz.open(all));
        } else if (ZSTD.matcher(begin).lookingAt()) {
            return optional(file, "zstd", "com.github.luben:zstd-jni", () -> Zstd.open(all));
        }
        refuseBinary(file, begin);
        return all;
    }

    /// Refuses a file that is packed, or no text.
    static void requirePlain(Path file, byte[] first) {
        if (isPacked(first)) {
            throw new TextException(file + " is compressed; unpack it");
        }
        refuseBinary(file, beginOf(first));
    }

    static boolean isPacked(byte[] first) {
        return Stream.of(GZIP, BZIP2, XZ, ZSTD)
                .anyMatch(way -> way.matcher(beginOf(first)).lookingAt());
    }

    private static String beginOf(byte[] first) {
        return HexFormat.of().formatHex(first, 0, Math.min(first.length, 16));
    }

    private static void refuseBinary(Path file, String begin) {
        for (BinaryFormat each : BINARY_FORMATS) {
            if (begin.startsWith(each.begin())) {
                throw new TextException(file + " is no text but " + each.what());
            }
        }
    }

    private static InputStream optional(Path file, String way, String artifact, Unpacked.Opener opener)
            throws IOException {
        try {
            return new Unpacked(file, opener);
        } catch (LinkageError e) {
            throw new TextException(file + " is packed with " + way + ", and this program cannot unpack that (" + e
                    + "); put " + artifact + " on its class path, or unpack the file");
        }
    }

    /// This is a separate class, like the next two, so that no other class is linked to an artifact that may be
    /// missing.
    private static final class Bzip2 {
        static InputStream open(InputStream in) throws IOException {
            return new BZip2CompressorInputStream(new BufferedInputStream(in, BUFFER), true);
        }
    }

    private static final class Xz {
        static InputStream open(InputStream in) throws IOException {
            return new XZInputStream(in);
        }
    }

    private static final class Zstd {
        static InputStream open(InputStream in) throws IOException {
            return new ZstdInputStream(in);
        }
    }
}
