package dev.hypha.stream.connect;

import dev.hypha.stream.internal.files.FileFormat;
import dev.hypha.stream.internal.files.LineDecoder;
import java.nio.file.Path;

/// Files in which each line is an event of the type `String`, without its line end.
public final class TextLines {
    private TextLines() {}

    /// Follows an object, or all below a prefix such as `s3://bucket/logs`. It needs the artifact `storage-s3`.
    public static FileSource<String> inBucket(String path) {
        return FileSource.inBucket(path, TextLines::in);
    }

    /// Follows a file, or the files of a folder.
    public static FileSource<String> in(Path path) {
        return new FileSource<>(path, (type, _) -> FileFormat.of(LineDecoder.text(type)));
    }
}
