package dev.hypha.bench.peers;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.TempFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.flink.api.common.eventtime.SerializableTimestampAssigner;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;

/// A job of Flink in this JVM that reads and writes JSON Lines with Jackson.
public final class FlinkJob {
    /// What its JVM needs.
    public static final List<String> JVM_OPTIONS =
            List.of("--add-opens=java.base/java.util=ALL-UNNAMED", "--add-opens=java.base/java.lang=ALL-UNNAMED");

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final StreamExecutionEnvironment flink;

    /// Creates a job.
    ///
    /// @param parallelism at least the number of files of an input, so that all advance together
    public FlinkJob(int parallelism) {
        Configuration settings = new Configuration();
        settings.set(RestOptions.BIND_ADDRESS, "127.0.0.1");
        settings.set(PipelineOptions.OBJECT_REUSE, true);
        flink = StreamExecutionEnvironment.createLocalEnvironment(parallelism, settings);
    }

    /// The same job for SQL.
    public TableEnvironment tables() {
        return StreamTableEnvironment.create(flink);
    }

    /// Reads the files of a folder.
    public <T> DataStream<T> read(Path folder, Class<T> type) {
        var files = FileSource.forRecordStreamFormat(
                        new TextLineInputFormat(), new org.apache.flink.core.fs.Path(folder.toUri()))
                .build();
        return flink.fromSource(
                        files,
                        WatermarkStrategy.noWatermarks(),
                        folder.getFileName().toString())
                .map(line -> JSON.readValue(line, type))
                .returns(type);
    }

    /// Gives events their times, with a second of disorder.
    public static <T> DataStream<T> timed(DataStream<T> events, SerializableTimestampAssigner<T> time) {
        return events.assignTimestampsAndWatermarks(WatermarkStrategy.<T>forBoundedOutOfOrderness(Duration.ofSeconds(1))
                .withTimestampAssigner(time));
    }

    /// Runs the job.
    public void write(DataStream<?> results, Path folder) throws Exception {
        results.map(result -> JSON.writeValueAsString(result))
                .sinkTo(FileSink.forRowFormat(
                                new org.apache.flink.core.fs.Path(folder.toUri()), new SimpleStringEncoder<String>())
                        .build());
        var _ = flink.execute();
    }

    /// The time of a job without input, which is mostly the start and the end of its cluster.
    public static double emptySeconds() throws Exception {
        try (TempFolder input = TempFolder.create();
                TempFolder output = TempFolder.create()) {
            return Figures.seconds(() -> {
                FlinkJob job = new FlinkJob(2);
                job.write(job.read(input.path(), String.class), output.path());
            });
        }
    }
}
