package dev.hypha.stream.connect;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.BucketInput;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import dev.hypha.text.TextFormat;
import java.io.File;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The names and options of the built-in sources and sinks in job files.
public final class Connectors implements StreamExtension {
    private static final List<String> LINE_OPTIONS = List.of("encoding", "skip");
    private static final String JSON = "json-lines";

    /// Called by the service loader.
    public Connectors() {}

    @Override
    public Map<String, Function<Options, Source<?>>> sources() {
        return Map.of(
                JSON,
                options -> fileSource(options, JsonLines::in, LINE_OPTIONS).values(EventFormat.of(options)),
                "csv",
                Connectors::csvSource,
                "text",
                options -> fileSource(options, TextLines::in, LINE_OPTIONS),
                "socket",
                Connectors::socketSource);
    }

    @Override
    public Map<String, Function<Options, Sink<?>>> sinks() {
        return Map.of(
                "files",
                Connectors::fileSink,
                "socket",
                Connectors::socketSink,
                "topic",
                options -> TopicSink.to(options.text("topic")));
    }

    private static <T> FileSource<?> fileSource(
            Options options, Function<Path, FileSource<T>> in, List<String> textOptions) {
        String path = options.text("path");
        String pattern = options.text("pattern", "");
        int star = path.indexOf('*');
        if (star >= 0 && pattern.isEmpty()) {
            int name = Math.max(path.lastIndexOf('/', star), path.lastIndexOf('\\', star)) + 1;
            pattern = path.substring(name).replace(File.separatorChar, '/');
            path = path.substring(0, name);
        } else if (star >= 0) {
            options.problem("path", "may have no * beside 'pattern', was '" + path + "'");
        }
        TextFormat text = TextFormat.OPEN;
        for (String key : textOptions) {
            Optional<Object> value = options.value(key);
            try {
                text = value.isPresent() ? text.with(key, value.get().toString()) : text;
            } catch (IllegalArgumentException e) {
                options.problem(key, String.valueOf(e.getMessage()));
            }
        }
        checkPath(options, path);
        FileSource<?> all = (ObjectPath.is(path)
                        ? FileSource.inBucket(path, in)
                                .listedEvery(options.duration("list-every", BucketInput.DEFAULT_PERIOD))
                        : in.apply(Path.of(path)))
                .format(text)
                .startingAt(options.text("start-at", ""));
        FileSource<?> source = pattern.isEmpty() ? all : all.matching(pattern);
        if (options.value("subfolders").isPresent()) {
            source = source.subfolders(options.flag("subfolders", false));
        }
        if (options.value("read-copies").isPresent()) {
            source = source.readCopies(options.flag("read-copies", false));
        }
        if (ObjectPath.is(path) && options.value("sorted").isPresent()) {
            source = source.sorted(options.flag("sorted", false));
        }
        return options.flag("follow", true) ? source : source.once();
    }

    private static Sink<?> fileSink(Options options) {
        String path = options.text("path");
        checkPath(options, path);
        FileSink<?> sink = ObjectPath.is(path) ? FileSink.intoBucket(path) : FileSink.into(Path.of(path));
        String compression = options.text("compression", "none");
        if (compression.matches("(?i)gz(ip)?")) {
            sink = sink.gzipped();
        } else if (!compression.equalsIgnoreCase("none")) {
            options.problem("compression", "must be gzip or none, was '" + compression + "'");
        }
        if (options.value("by-day").isPresent()) {
            sink = sink.byDay(options.text("by-day"), zone(options));
        }
        return switch (format(options, List.of(JSON, "csv", "text"))) {
            case "csv" -> options.flag("escape-formulas", true) ? sink.asCsv() : sink.asCsvForPrograms();
            case "text" -> sink.asText();
            default -> sink;
        };
    }

    private static Source<?> csvSource(Options options) {
        FileSource<?> source = fileSource(options, Csv::in, TextFormat.OPTIONS).values(EventFormat.of(options));
        String quotes = options.text("quotes", "");
        if (!quotes.matches("(?i)|doubled|none")) {
            options.problem("quotes", "is doubled or none, was '" + quotes + "'");
        }
        return quotes.isEmpty() ? source : source.quotes(quotes.equalsIgnoreCase("doubled"));
    }

    private static ZoneId zone(Options options) {
        String name = options.text("time-zone", "UTC");
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            options.problem("time-zone", "must be a zone such as Europe/Berlin, was '" + name + "'");
            return ZoneOffset.UTC;
        }
    }

    private static Source<?> socketSource(Options options) {
        SocketPeer peer = peer(options);
        SocketSource<?> source = isJson(options)
                ? SocketSource.json(peer.host(), peer.port(), EventFormat.of(options))
                : SocketSource.text(peer.host(), peer.port());
        return peer.isInsecure() ? source.insecure() : source;
    }

    private static Sink<?> socketSink(Options options) {
        SocketPeer peer = peer(options);
        SocketSink<?> sink =
                isJson(options) ? SocketSink.json(peer.host(), peer.port()) : SocketSink.text(peer.host(), peer.port());
        return peer.isInsecure() ? sink.insecure() : sink;
    }

    private static SocketPeer peer(Options options) {
        int port = options.text("port").isEmpty() ? 0 : options.number("port", 1, 65_535, 0);
        return new SocketPeer(options.text("host", "localhost"), port, options.flag("insecure", false));
    }

    private static boolean isJson(Options options) {
        return format(options, List.of(JSON, "text")).equals(JSON);
    }

    private static void checkPath(Options options, String path) {
        if (ObjectPath.is(path)) {
            return;
        }
        if (path.startsWith("~/") || path.contains("://")) { // also if such a folder exists
            options.problem(
                    "path",
                    "must be a path on the workers, such as /data/views, was '" + path + "'"
                            + (path.contains("://") ? "; a bucket is named like s3://bucket/views" : ""));
        } else {
            TypedPath.problem(path).ifPresent(problem -> options.problem("path", problem));
        }
    }

    private static String format(Options options, List<String> known) {
        String typed = options.text("format", JSON);
        String word = Options.bare(typed).replace(" ", "");
        String format = List.of("jsonlines", "json", "jsonl", "ndjson").contains(word) ? JSON : word;
        if (!known.contains(format)) {
            options.problem("format", "must be one of " + known + ", was '" + typed + "'");
        }
        return format;
    }
}
