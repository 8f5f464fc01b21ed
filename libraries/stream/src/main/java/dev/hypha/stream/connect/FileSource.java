package dev.hypha.stream.connect;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.BucketInput;
import dev.hypha.stream.internal.files.BucketReader;
import dev.hypha.stream.internal.files.Buckets;
import dev.hypha.stream.internal.files.FileFormat;
import dev.hypha.stream.internal.files.FileSettings;
import dev.hypha.stream.internal.files.FolderReader;
import dev.hypha.stream.internal.files.Marks;
import dev.hypha.stream.spi.Source;
import dev.hypha.text.TextFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A source that reads the lines of a file, or of the files in a folder; made by [JsonLines], [Csv] or [TextLines].
/// Immutable.
///
/// Each line is read once, also if its file grows, is renamed, rotated, packed with gzip or uploaded again. Each file
/// has its own event time, and is read by one worker. All workers must see the same folder. A file must stay there
/// until a checkpoint has followed its last line. `docs/buckets.md` says how a source in a bucket differs.
public final class FileSource<T> implements Source<T> {
    interface Formats<T> {
        FileFormat<T> of(DataType<T> type, FileSettings settings);

        default Formats<T> withQuotes(boolean encloseCells) {
            return this;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(FileSource.class);

    private final FileSettings settings;
    private final Formats<T> formats;
    private final Optional<BucketInput> bucket;

    FileSource(Path path, Formats<T> formats) {
        this(FileSettings.of(path), formats, Optional.empty());
    }

    /// @param in makes the source of a folder
    static <T> FileSource<T> inBucket(String text, Function<Path, FileSource<T>> in) {
        ObjectPath path = Buckets.parse(text);
        FileSource<T> files = in.apply(Buckets.standIn(path));
        return new FileSource<>(
                files.settings,
                files.formats,
                Optional.of(new BucketInput(path, BucketInput.DEFAULT_PERIOD, Optional.empty())));
    }

    private FileSource(FileSettings settings, Formats<T> formats, Optional<BucketInput> bucket) {
        this.bucket = bucket;
        this.settings = settings;
        this.formats = formats;
    }

    /// Reads only the files whose names match a glob, such as `*.jsonl`. By default all are read, except names that
    /// begin with `.` or `_`, or end with `.tmp`, `.part`, `~` or the like. A glob with a slash, such as
    /// `day=*/*.jsonl`, matches the paths below the folder, whatever [#subfolders] says.
    public FileSource<T> matching(String pattern) {
        return new FileSource<>(settings.matching(pattern), formats, bucket);
    }

    /// Sets whether the files of all subfolders are read, or of none. By default only those of folders that are named
    /// like `day=2026-03-01` are, and in a bucket all.
    public FileSource<T> subfolders(boolean all) {
        return new FileSource<>(settings.withSubfolders(all), formats, bucket);
    }

    /// Leaves out the files whose paths below the folder sort before a string, such as `day=2026-03-01` or `2026/03`.
    public FileSource<T> startingAt(String path) {
        if (path.startsWith("/") || path.contains("://")) {
            throw new IllegalArgumentException(
                    "the start must be a path below that of the source, such as day=2026-03-01, was '" + path + "'");
        }
        return new FileSource<>(settings.startingAt(path), formats, bucket);
    }

    /// Sets whether a file such as `a (1).csv` or `a.csv.bak` has events of its own although it repeats `a.csv`. By
    /// default the lines that both have are read once.
    public FileSource<T> readCopies(boolean reads) {
        return new FileSource<>(settings.withCopies(reads), formats, bucket);
    }

    /// Reads a file again from its top when it was edited.
    @Override
    public FileSource<T> asTable() {
        return new FileSource<>(settings.asTable(), formats, bucket);
    }

    /// Ends the input at the current end of the files. Their last lines need no line end.
    public FileSource<T> once() {
        return new FileSource<>(settings.once(), formats, bucket);
    }

    /// Sets what is not to be detected, as in `TextFormat.OPEN.with("encoding", "windows-1252")`.
    public FileSource<T> format(TextFormat text) {
        return new FileSource<>(settings.with(text), formats, bucket);
    }

    /// Sets whether quotes enclose cells of CSV, or are characters like any other. By default they enclose cells, and
    /// a cell that seems to hold whole rows gets a warning.
    public FileSource<T> quotes(boolean encloseCells) {
        return new FileSource<>(settings, formats.withQuotes(encloseCells), bucket);
    }

    /// Sets other names of fields, and how times are written.
    public FileSource<T> values(EventFormat values) {
        return new FileSource<>(settings.with(values), formats, bucket);
    }

    /// Sets the pause between two listings of a bucket, 10 s by default. It has no effect on a folder.
    public FileSource<T> listedEvery(Duration period) {
        if (!period.isPositive()) {
            throw new IllegalArgumentException("the pause between listings must be positive, was " + period);
        }
        return new FileSource<>(
                settings, formats, bucket.map(input -> new BucketInput(input.path(), period, input.isSorted())));
    }

    /// Declares whether the rows of each object in a bucket are in the order of their times, apart from the disorder
    /// given to `timedBy`. It has no effect on a folder.
    ///
    /// By default, windows stay open while a backlog is read. If they threaten the heap, the remaining objects are
    /// read twice: first to learn their times, and then in that order, so that windows can close and no event
    /// is late.
    ///
    /// @param isSorted if true, the first rows of an object stand for its times, and windows close from the start;
    ///     an event beyond the disorder may then be late. If false, windows wait even for a single object. In
    ///     both cases nothing is read twice
    public FileSource<T> sorted(boolean isSorted) {
        return new FileSource<>(
                settings,
                formats,
                bucket.map(input -> new BucketInput(input.path(), input.period(), Optional.of(isSorted))));
    }

    @Override
    public String kind() {
        return bucket.isPresent() ? BucketReader.SOURCE_KIND : Marks.SOURCE_KIND;
    }

    @Override
    public boolean isReplayable() {
        return true;
    }

    @Override
    public void check(DataType<T> type) {
        formats.of(type, settings);
        bucket.ifPresent(input -> Buckets.check(store -> store.checkReading(input.path())));
    }

    @Override
    public boolean wouldRead(Path file) {
        return settings.follows() && settings.covers(file);
    }

    @Override
    public Source.Reader<T> open(Source.Context<T> context) throws IOException {
        return open(
                context,
                () -> System.nanoTime() / 1_000_000,
                warning -> LOG.warn("job {}: {}", context.job(), warning));
    }

    Source.Reader<T> open(Source.Context<T> context, LongSupplier millis, Consumer<String> log) throws IOException {
        if (bucket.isPresent()) {
            return new BucketReader<>(bucket.get(), settings, () -> formats.of(context.type(), settings), context, log);
        }
        return new FolderReader<>(
                settings.with(context.type().defaults()), formats.of(context.type(), settings), context, millis, log);
    }
}
