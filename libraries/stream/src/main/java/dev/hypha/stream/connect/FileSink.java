package dev.hypha.stream.connect;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.Buckets;
import dev.hypha.stream.internal.files.CsvEncoder;
import dev.hypha.stream.internal.files.DayField;
import dev.hypha.stream.internal.files.DayFolders;
import dev.hypha.stream.internal.files.FileAppender;
import dev.hypha.stream.internal.files.FileTransactions;
import dev.hypha.stream.internal.files.LineEncoder;
import dev.hypha.stream.internal.files.ObjectTransactions;
import dev.hypha.stream.internal.files.SinkFolder;
import dev.hypha.stream.internal.files.WholeFileWriter;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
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
    private final boolean isGzipped;
    private final Optional<Function<DataType<T>, Function<? super T, LocalDate>>> days;

    private FileSink(
            SinkFolder folder,
            Optional<ObjectPath> bucket,
            Function<DataType<T>, LineEncoder<T>> format,
            boolean isGzipped,
            Optional<Function<DataType<T>, Function<? super T, LocalDate>>> days) {
        this.folder = folder;
        this.bucket = bucket;
        this.format = format;
        this.isGzipped = isGzipped;
        this.days = days;
    }

    /// Writes JSON Lines to `*.jsonl`. The folder is created if necessary.
    public static <T> FileSink<T> into(Path folder) {
        return new FileSink<>(
                new SinkFolder(folder.toAbsolutePath()), Optional.empty(), JsonLines::encoder, false, Optional.empty());
    }

    /// Writes JSON Lines as objects below a prefix such as `s3://bucket/counts`. It needs the artifact `storage-s3`.
    public static <T> FileSink<T> intoBucket(String prefix) {
        ObjectPath path = Buckets.parse(prefix);
        return new FileSink<>(
                new SinkFolder(Buckets.standIn(path)), Optional.of(path), JsonLines::encoder, false, Optional.empty());
    }

    /// Writes `*.csv` with a header. A text that a spreadsheet would take for a formula gets a `'` in front.
    public FileSink<T> asCsv() {
        return as(type -> CsvEncoder.of(type, true));
    }

    /// As [#asCsv], but leaves all texts as they are. A spreadsheet that opens such a file may run formulas in them.
    public FileSink<T> asCsvForPrograms() {
        return as(type -> CsvEncoder.of(type, false));
    }

    /// Writes each result's `toString()` as one line of `*.txt`, with line ends in it as `\n` and `\r`.
    public FileSink<T> asText() {
        return as(_ -> LineEncoder.text());
    }

    private FileSink<T> as(Function<DataType<T>, LineEncoder<T>> other) {
        return new FileSink<>(folder, bucket, other, isGzipped, days);
    }

    /// Compresses the files, whose names then end with `.gz`. At least once, a worker then writes a whole file every 2
    /// s.
    public FileSink<T> gzipped() {
        return new FileSink<>(folder, bucket, format, true, days);
    }

    /// Sorts results into subfolders such as `day=2026-03-01`, which SQL reads as the column `day`. The files of one
    /// checkpoint appear day by day.
    ///
    /// @param dayOf must depend only on the result, because it is asked again after a loss
    public FileSink<T> byDay(Function<? super T, LocalDate> dayOf) {
        return new FileSink<>(folder, bucket, format, isGzipped, Optional.of(_ -> dayOf));
    }

    /// Sorts results into such subfolders by a date or a time in them.
    ///
    /// @param field such as `at` or `window.start`
    /// @param zone in which a day begins
    public FileSink<T> byDay(String field, ZoneId zone) {
        return new FileSink<>(folder, bucket, format, isGzipped, Optional.of(type -> DayField.of(type, field, zone)));
    }

    private LineEncoder<T> encoder(DataType<T> type) {
        return isGzipped ? format.apply(type).gzipped() : format.apply(type);
    }

    private DayFolders<T> dayFolders(DataType<T> type) {
        return new DayFolders<>(
                new FileSink<>(folder, bucket, format, isGzipped, Optional.empty()),
                name -> new FileSink<>(
                        new SinkFolder(folder.path().resolve(name)),
                        bucket.map(path -> path.resolve(name)),
                        format,
                        isGzipped,
                        Optional.empty()),
                days.orElseThrow().apply(type));
    }

    @Override
    public void check(DataType<T> type) {
        var _ = days.map(each -> each.apply(type));
        bucket.ifPresent(path -> Buckets.check(store -> store.checkWriting(path)));
        if (Files.isRegularFile(folder.path())) {
            throw new IllegalArgumentException(folder.path() + " is a file; give a folder for the files of results");
        }
    }

    @Override
    public Optional<Path> exampleFile(DataType<T> type) {
        return Optional.of(folder.path()
                .resolve(days.isPresent() ? DayFolders.nameOf(LocalDate.now(ZoneOffset.UTC)) : "")
                .resolve("results" + encoder(type).extension()));
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        if (days.isPresent()) {
            return dayFolders(context.type()).open(context);
        } else if (bucket.isPresent()) {
            return WholeFileWriter.of(checkedStore(), bucket.get(), context.lane(), encoder(context.type()));
        } else if (isGzipped) {
            return WholeFileWriter.of(folder, context.lane(), encoder(context.type()));
        }
        return new FileAppender<>(folder, context.lane(), encoder(context.type()));
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        if (days.isPresent()) {
            return dayFolders(context.type()).openTransactions(context);
        } else if (bucket.isPresent()) {
            return new ObjectTransactions<>(checkedStore(), bucket.get(), context.lane(), encoder(context.type()));
        }
        return new FileTransactions<>(folder, context.lane(), encoder(context.type()));
    }

    /// The store may have been down when the job was checked.
    private ObjectStore checkedStore() throws IOException {
        ObjectStore store = ObjectStore.get();
        store.checkWriting(bucket.orElseThrow());
        return store;
    }
}
