package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.FileContent;
import dev.hypha.spi.WireException;
import java.nio.file.Path;

/// Stands for a file in the arguments or the result of a call while these travel. It names no path, so a peer cannot
/// make a node use a file of its own.
///
/// @param key tells the files of one sender apart; it has no spaces
/// @param bytes the room that it takes, as [FileTree#room]
public record FileReference(String key, long bytes, String name) implements FileContent {
    private static final String VERSION = "1";
    private static final String OBJECT = "s3-";
    private static final int KEY_CHARS_MAX = 64;

    /// No sum of such sizes overflows.
    private static final long BYTES_MAX = 1L << 50;

    public FileReference {
        if (key.length() > KEY_CHARS_MAX || bytes < 0 || bytes > BYTES_MAX) {
            throw new WireException("HYP-WIRE-003 a file with a key of " + key.length() + " and a size of " + bytes);
        }
    }

    /// For one version of an object.
    public static FileReference of(StoredObject object, String name) {
        String hash = Digest.of(UTF_8.encode(object.etag() + " " + object.path()));
        return new FileReference(OBJECT + hash.substring(OBJECT.length()), FileTree.roomOf(object.size()), name);
    }

    /// Whether its sender can sign an address for it.
    public boolean isObject() {
        return key.startsWith(OBJECT);
    }

    /// Its form on the wire.
    public String text() {
        return String.join(" ", VERSION, key, Long.toString(bytes), name);
    }

    public static FileReference parse(String text) {
        String[] fields = text.split(" ", 4);
        if (fields.length < 4 || !fields[0].equals(VERSION) || !fields[2].matches("[0-9]{1,18}")) {
            throw new WireException("HYP-WIRE-001 a file has another form than version " + VERSION);
        }
        return new FileReference(fields[1], Long.parseLong(fields[2]), fields[3]);
    }

    @Override
    public Path path() {
        throw onItsWay();
    }

    @Override
    public void saveAs(Path target) {
        throw onItsWay();
    }

    IllegalStateException onItsWay() {
        return new IllegalStateException("HYP-FILE-004 " + name + " is on its way to another node, and has no path;"
                + " open it in the function, and not in the constructor of a record");
    }

    @Override
    public String toString() {
        return name;
    }
}
