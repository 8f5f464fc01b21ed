package dev.hypha.bench.files;

import dev.hypha.stream.EventStream;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import dev.hypha.stream.connect.Csv;
import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.connect.FileSource;
import dev.hypha.stream.connect.JsonLines;
import java.nio.file.Path;
import java.time.Duration;

/// The queries as streams with two workers in one JVM.
public final class HyphaEngine implements FileEngine {
    HyphaEngine() {}

    @Override
    public String name() {
        return "Hypha";
    }

    @Override
    public void run(Query query, Path input, Path output) throws InterruptedException {
        try (var job = StreamJob.of(program(query, input, output)).workers(2).start()) {
            var _ = job.join();
        }
    }

    static StreamProgram program(Query query, Path input, Path output) {
        FileSource<View> files = query == Query.COUNT_CSV ? Csv.in(input) : JsonLines.in(input);
        return program(query, files, output);
    }

    static StreamProgram program(Query query, FileSource<View> files, Path output) {
        return (in, out) ->
                compute(query, in.events("views", View.class, files.once()).neverLeftOut(), out, output);
    }

    /// Adds the steps of a query to a program.
    public static void compute(Query query, EventStream<View> read, Outputs out, Path output) {
        EventStream<View> views = read.timedBy(ViewColumns.AT, Duration.ofSeconds(1));
        switch (query) {
            case FILTER ->
                views.filter(view -> view.millis() >= Query.SLOW_MILLIS).to(out.sink("out", FileSink.into(output)));
            case SESSIONS ->
                views.keyBy(ViewColumns.USER)
                        .window(Windows.sessions(Duration.ofMillis(Query.GAP_MILLIS)))
                        .count("sessions")
                        .to(out.sink("out", FileSink.into(output)));
            case COUNT_JSON, COUNT_CSV, COUNT_ONE_FILE ->
                views.keyBy(ViewColumns.PAGE)
                        .window(Windows.tumbling(Duration.ofMinutes(1)))
                        .count("counts")
                        .to(out.sink("out", FileSink.into(output)));
        }
    }
}
