package dev.hypha.samples.quickstart;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The text to count: the files of a zip or of a directory, or one file.
record Corpus(Path source, List<FileRange> files) {
    /// An entry of a zip can only be read from its start, so the rest of a larger one stays whole.
    private static final long CUT_IN_ZIP_MAX = 64 << 20;

    /// @param source a zip, a directory or a file
    /// @param glob the pattern of file names to read, such as `*.java`
    static Corpus of(Path source, String glob) throws IOException {
        if (!Files.isReadable(source)) {
            throw new IOException(source + " does not exist or cannot be read");
        }
        PathMatcher wanted = source.getFileSystem().getPathMatcher("glob:" + glob);
        List<FileRange> files = source.toString().endsWith(".zip") ? inZip(source, glob) : below(source, wanted);
        if (files.isEmpty()) {
            throw new IOException("no file of " + source + " matches " + glob);
        }
        return new Corpus(source, files);
    }

    private static List<FileRange> inZip(Path source, String glob) throws IOException {
        String zip = source.toUri().toString();
        try (FileSystem names = FileSystems.newFileSystem(source)) { // whose paths do not depend on the locale
            PathMatcher wanted = names.getPathMatcher("glob:" + glob);
            return FileRange.zip(zip).stream()
                    .filter(each -> !each.isDirectory()
                            && wanted.matches(names.getPath(each.getName()).getFileName()))
                    .map(each -> new FileRange(zip, each.getName(), 0, each.getSize()))
                    .toList();
        }
    }

    private static List<FileRange> below(Path source, PathMatcher wanted) throws IOException {
        List<FileRange> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(source)) {
            for (Path each : all.filter(it -> Files.isRegularFile(it) && wanted.matches(it.getFileName()))
                    .toList()) {
                files.add(new FileRange(each.toUri().toString(), "", 0, Files.size(each)));
            }
        }
        return files;
    }

    long bytes() {
        return files.stream().mapToLong(FileRange::to).sum();
    }

    /// Cuts the text into shards.
    List<TextShard> shards(int shardBytes) {
        return firstShards(shardBytes, Integer.MAX_VALUE);
    }

    /// Cuts the beginning of the text into shards.
    List<TextShard> firstShards(int shardBytes, int shardsMax) {
        List<List<FileRange>> shards = new ArrayList<>();
        long room = 0;
        for (FileRange file : files) {
            for (long from = 0; from < file.to() && (room > 0 || shards.size() < shardsMax); ) {
                if (room <= 0) {
                    shards.add(new ArrayList<>());
                    room = shardBytes;
                }
                long to =
                        file.entry().isEmpty() || from < CUT_IN_ZIP_MAX ? Math.min(file.to(), from + room) : file.to();
                shards.getLast().add(file.between(from, to));
                room -= to - from;
                from = to;
            }
        }
        return IntStream.range(0, shards.size())
                .mapToObj(each -> new TextShard(each, shards.get(each)))
                .toList();
    }
}
