package dev.hypha.stream.connect;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.FileFormat;
import dev.hypha.stream.internal.files.LineEncoder;
import dev.hypha.stream.internal.files.values.JsonEvents;
import java.nio.file.Path;

/// Files with one event in each line, as [dev.hypha.stream.spi.EventJson] reads it. Blank lines are ignored.
public final class JsonLines {
    private JsonLines() {}

    /// Follows an object, or all below a prefix such as `s3://bucket/logs`. It needs the artifact `storage-s3`.
    public static <T> FileSource<T> inBucket(String path) {
        return FileSource.inBucket(path, JsonLines::in);
    }

    /// Follows a file, or the files of a folder.
    public static <T> FileSource<T> in(Path path) {
        return new FileSource<>(path, (type, settings) -> FileFormat.of(new JsonDecoder<>(type, settings.values())));
    }

    static <T> LineEncoder<T> encoder(DataType<T> type) {
        return new LineEncoder<>(".jsonl", "", new JsonEvents<>(type, EventFormat.DEFAULT)::writeLines);
    }
}
