package dev.hypha.blobs.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;

/// A hash by which two nodes find out whether they see the same tree, without reading all of it. It covers the names
/// and sizes, and the first and last bytes of some files. `docs/protocol.md` defines it.
final class TreeMark {
    private static final int SAMPLED_FILES = 16;
    private static final int SAMPLE_BYTES = 4096;

    private TreeMark() {}

    /// Also covers the times of the files, which tell two versions apart.
    static String ofArgument(FileTree tree) throws IOException {
        return of(tree, true);
    }

    /// For a tree in a folder that has a random name, so that it can only be incomplete.
    static String ofResult(FileTree tree) throws IOException {
        return of(tree, false);
    }

    private static String of(FileTree tree, boolean withTimes) throws IOException {
        Digest digest = new Digest();
        int sampled = 0;
        for (FileTree.Entry each : tree.entries()) {
            long micros = withTimes && !each.isFolder() ? each.modified().to(TimeUnit.MICROSECONDS) : 0;
            String line = (each.isFolder() ? -1 : each.bytes()) + " " + micros + " " + each.name() + "\0";
            digest.add(ByteBuffer.wrap(line.getBytes(UTF_8)));
            if (!each.isFolder() && sampled++ < SAMPLED_FILES) {
                addSamples(each, digest);
            }
        }
        return digest.text();
    }

    private static void addSamples(FileTree.Entry file, Digest digest) throws IOException {
        try (InputStream in = Files.newInputStream(file.path())) {
            digest.add(ByteBuffer.wrap(in.readNBytes(SAMPLE_BYTES)));
            in.skipNBytes(Math.max(0, file.bytes() - 2 * SAMPLE_BYTES));
            digest.add(ByteBuffer.wrap(in.readNBytes(SAMPLE_BYTES)));
        }
    }
}
