package dev.hypha.stream.connect;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.Buckets;
import dev.hypha.stream.internal.files.CsvEncoder;
import dev.hypha.stream.internal.files.FileAppender;
import dev.hypha.stream.internal.files.FileTransactions;
import dev.hypha.stream.internal.files.LineEncoder;
import dev.hypha.stream.internal.files.ObjectAppender;
import dev.hypha.stream.internal.files.ObjectTransactions;
import dev.hypha.stream.internal.files.SinkFolder;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/// A sink that writes files into a folder, which all workers must share, or into a bucket. Immutable.
///
/// Exactly once, each worker's results of a checkpoint appear as one complete file, which consumers may move or delete.
/// At least once, each worker appends to a file; a half line that a killed worker leaves is removed when the job
/// recovers. The subfolder `.hypha` belongs to the sink.
public final class FileSink<T> implements TransactionalSink<T> {
    private final SinkFolder folder;
    private final Optional<ObjectPath> bucket;
    private final Function<DataType<T>, LineEncoder<T>> format;

    private FileSink(SinkFolder folder, Optional<ObjectPath> bucket, Function<DataType<T>, LineEncoder<T>> format) {
        this.folder = folder;
        this.bucket = bucket;
        this.format = format;
    }

    /// Writes JSON Lines to `*.jsonl`. The folder is created if necessary.
    public static <T> FileSink<T> into(Path folder) {
        return new FileSink<>(new SinkFolder(folder.toAbsolutePath()), Optional.empty(), JsonLines::encoder);
    }

    /// Writes JSON Lines as objects below a prefix such as `s3://bucket/counts`. It needs the artifact `storage-s3`.
    public static <T> FileSink<T> intoBucket(String prefix) {
        ObjectPath path = Buckets.parse(prefix);
        return new FileSink<>(new SinkFolder(Buckets.standIn(path)), Optional.of(path), JsonLines::encoder);
    }

    /// Writes `*.csv` with a header. A text that a spreadsheet would take for a formula gets a `'` in front.
    public FileSink<T> asCsv() {
        return new FileSink<>(folder, bucket, type -> CsvEncoder.of(type, true));
    }

    /// As [#asCsv], but leaves all texts as they are. A spreadsheet that opens such a file may run formulas in them.
    public FileSink<T> asCsvForPrograms() {
        return new FileSink<>(folder, bucket, type -> CsvEncoder.of(type, false));
    }

    /// Writes each result's `toString()` as one line of `*.txt`, with line ends in it as `\n` and `\r`.
    public FileSink<T> asText() {
        return new FileSink<>(folder, bucket, _ -> LineEncoder.text());
    }

    @Override
    public void check(DataType<T> type) {
        bucket.ifPresent(path -> Buckets.check(store -> store.checkWriting(path)));
        if (Files.isRegularFile(folder.path())) {
            throw new IllegalArgumentException(folder.path() + " is a file; give a folder for the files of results");
        }
    }

    @Override
    public Optional<Path> exampleFile(DataType<T> type) {
        return Optional.of(folder.path().resolve("results" + format.apply(type).extension()));
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        if (bucket.isPresent()) {
            return new ObjectAppender<>(checkedStore(), bucket.get(), context.lane(), format.apply(context.type()));
        }
        return new FileAppender<>(folder, context.lane(), format.apply(context.type()));
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        if (bucket.isPresent()) {
            return new ObjectTransactions<>(checkedStore(), bucket.get(), context.lane(), format.apply(context.type()));
        }
        return new FileTransactions<>(folder, context.lane(), format.apply(context.type()));
    }

    /// The store may have been down when the job was checked.
    private ObjectStore checkedStore() throws IOException {
        ObjectStore store = ObjectStore.get();
        store.checkWriting(bucket.orElseThrow());
        return store;
    }
}
