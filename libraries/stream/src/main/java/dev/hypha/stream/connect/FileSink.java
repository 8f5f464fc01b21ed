package dev.hypha.stream.connect;

import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.CsvEncoder;
import dev.hypha.stream.internal.files.FileAppender;
import dev.hypha.stream.internal.files.FileTransactions;
import dev.hypha.stream.internal.files.LineEncoder;
import dev.hypha.stream.internal.files.SinkFolder;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/// A sink that writes files into a folder, which all workers must share. Immutable.
///
/// Exactly once, each worker's results of a checkpoint appear as one complete file, which consumers may move or delete.
/// At least once, each worker appends to a file; a half line that a killed worker leaves is removed when the job
/// recovers. The subfolder `.hypha` belongs to the sink.
public final class FileSink<T> implements TransactionalSink<T> {
    private final SinkFolder folder;
    private final Function<DataType<T>, LineEncoder<T>> format;

    private FileSink(SinkFolder folder, Function<DataType<T>, LineEncoder<T>> format) {
        this.folder = folder;
        this.format = format;
    }

    /// Writes JSON Lines to `*.jsonl`. The folder is created if necessary.
    public static <T> FileSink<T> into(Path folder) {
        return new FileSink<>(new SinkFolder(folder.toAbsolutePath()), JsonLines::encoder);
    }

    /// Writes `*.csv` with a header. A text that a spreadsheet would take for a formula gets a `'` in front.
    public FileSink<T> asCsv() {
        return new FileSink<>(folder, type -> CsvEncoder.of(type, true));
    }

    /// As [#asCsv], but leaves all texts as they are. A spreadsheet that opens such a file may run formulas in them.
    public FileSink<T> asCsvForPrograms() {
        return new FileSink<>(folder, type -> CsvEncoder.of(type, false));
    }

    /// Writes each result's `toString()` as one line of `*.txt`, with line ends in it as `\n` and `\r`.
    public FileSink<T> asText() {
        return new FileSink<>(folder, _ -> LineEncoder.text());
    }

    @Override
    public void check(DataType<T> type) {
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
        return new FileAppender<>(folder, context.lane(), format.apply(context.type()));
    }

    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        return new FileTransactions<>(folder, context.lane(), format.apply(context.type()));
    }
}
