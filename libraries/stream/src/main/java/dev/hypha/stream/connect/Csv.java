package dev.hypha.stream.connect;

import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.CsvFormat;
import dev.hypha.stream.internal.files.FileFormat;
import dev.hypha.stream.internal.files.FileSettings;
import java.nio.file.Path;
import java.util.Optional;

/// Files with one record in each row. The header names its fields, in any order and letter case; other columns are
/// ignored. Each file may have its own separator and encoding.
public final class Csv {
    private Csv() {}

    /// Follows an object, or all below a prefix such as `s3://bucket/logs`. It needs the artifact `storage-s3`.
    public static <T> FileSource<T> inBucket(String path) {
        return FileSource.inBucket(path, Csv::in);
    }

    /// Follows a file, or the files of a folder.
    public static <T> FileSource<T> in(Path path) {
        return new FileSource<>(path, new Formats<T>(Optional.empty()));
    }

    private record Formats<T>(Optional<Boolean> hasQuotes) implements FileSource.Formats<T> {
        @Override
        public FileFormat<T> of(DataType<T> type, FileSettings settings) {
            return new CsvFormat<>(type, settings, hasQuotes);
        }

        @Override
        public Formats<T> withQuotes(boolean encloseCells) {
            return new Formats<>(Optional.of(encloseCells));
        }
    }
}
