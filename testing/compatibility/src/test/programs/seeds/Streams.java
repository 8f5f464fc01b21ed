package seeds;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.compatibility.CorpusRunner;
import dev.hypha.compatibility.StreamInput;
import dev.hypha.stream.EventStream;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.Window;
import dev.hypha.stream.WindowedStream;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import dev.hypha.testkit.internal.generators.RandomViews;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/// Gives the counts of a job, and its results in sorted order.
final class Streams {
    public record View(String page, long user, Instant at) {}

    static String run(StreamInput input, String place, Path work) throws IOException, InterruptedException {
        boolean isCsv = input.format() == RandomViews.Format.CSV;
        FileSource<View> source = input.isInBucket()
                ? isCsv ? Csv.inBucket(place) : JsonLines.inBucket(place)
                : isCsv ? Csv.in(Path.of(place)) : JsonLines.in(Path.of(place));
        Path folder = Files.createTempDirectory(work, "stream");
        StreamJob job = StreamJob.of((in, out) -> fold(
                                input.job().fold(),
                                in.events("in", View.class, source.once())
                                        .brokenTo(out.sink("broken", FileSink.into(folder.resolve("broken"))))
                                        .timedBy(View::at, ofSeconds(5))
                                        .keyBy(String.class, View::page)
                                        .window(windows(input.job().windows())))
                        .to(out.sink(
                                "out",
                                FileSink.<String>into(folder.resolve("out")).asText())))
                .workers(input.job().workers());
        try (var store = new MemoryCheckpointStore();
                RunningStream running =
                        (input.job().isExactlyOnce() ? job.exactlyOnce(store, ofMillis(100)) : job).start()) {
            StreamProgress end = running.join();
            return "%d events, %d late, %d broken\n".formatted(end.events(), end.late(), end.broken())
                    + CorpusRunner.linesIn(folder.resolve("out"));
        }
    }

    private static Windows<Window> windows(StreamInput.Shape shape) {
        return switch (shape) {
            case TUMBLING -> Windows.tumbling(ofHours(1));
            case SLIDING -> Windows.sliding(ofHours(6), ofHours(2));
            case SESSIONS -> Windows.sessions(ofSeconds(150));
        };
    }

    private static EventStream<String> fold(StreamInput.Fold fold, WindowedStream<String, View, Window> views) {
        EventStream<?> results = switch (fold) {
            case COUNT -> views.count("fold");
            case SUM -> views.sum("fold", View::user);
            case MAX -> views.max("fold", View::user);
            case DISTINCT -> views.distinct("fold", Long.class, view -> view.user() % 50);
        };
        return results.map(String.class, Object::toString);
    }
}
