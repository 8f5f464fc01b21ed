package dev.hypha.bench.peers;

import dev.hypha.bench.files.FileEngine;
import dev.hypha.bench.files.Query;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.windowing.assigners.EventTimeSessionWindows;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;

/// Flink's DataStream API, with a reader for each of the four files.
public final class FlinkEngine implements FileEngine {
    /// A line as it is written.
    public record Line(String page, long user, String at, int millis) {}

    /// Some views; the other fields are those of the first one.
    public record Views(String page, long user, long at, int millis, long count) {
        Views plus(Views other) {
            return new Views(page, user, at, millis, count + other.count);
        }
    }

    /// Starts nothing yet.
    public FlinkEngine() {}

    @Override
    public String name() {
        return "Flink";
    }

    @Override
    public boolean runs(Query query) {
        return query != Query.COUNT_CSV && query != Query.COUNT_ONE_FILE;
    }

    @Override
    public boolean startsCluster() {
        return true;
    }

    @Override
    public List<String> jvmOptions() {
        return FlinkJob.JVM_OPTIONS;
    }

    @Override
    public void run(Query query, Path input, Path output) throws Exception {
        FlinkJob job = new FlinkJob(4);
        DataStream<Views> views = FlinkJob.timed(
                job.read(input, Line.class)
                        .map(line -> new Views(
                                line.page, line.user, Instant.parse(line.at).toEpochMilli(), line.millis, 1)),
                (view, _) -> view.at);
        job.write(
                switch (query) {
                    case FILTER -> views.filter(view -> view.millis >= Query.SLOW_MILLIS);
                    case SESSIONS ->
                        views.keyBy(Views::user)
                                .window(EventTimeSessionWindows.withGap(Duration.ofMillis(Query.GAP_MILLIS)))
                                .reduce(Views::plus);
                    case COUNT_JSON, COUNT_CSV, COUNT_ONE_FILE ->
                        views.keyBy(Views::page)
                                .window(TumblingEventTimeWindows.of(Duration.ofMinutes(1)))
                                .reduce(Views::plus);
                },
                output);
    }
}
