package dev.hypha.bench.endurance;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.DistributedRuntime;
import dev.hypha.bench.support.Figures;
import dev.hypha.stream.Count;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.stream.Window;
import dev.hypha.stream.spi.EventJson;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/// Runs [SoakProgram] exactly once, and consumes its files. Each key must come once, with its whole count.
final class StreamWorkload implements Workload {
    /// So far may results be ahead of one that is missing.
    private static final int AHEAD_MAX = 600 * SoakProgram.KEYS;

    private final EventJson<Count<Long, Window>> json =
            new EventJson<>(DataType.of(Count.class, DataType.of(Long.class), DataType.of(Window.class)));
    private final Path output;
    private final SubmittedStream job;
    private final Set<Long> ahead = new HashSet<>();
    private long firstMissing;

    StreamWorkload(DistributedRuntime client, Path folder) throws IOException, InterruptedException {
        output = Files.createDirectory(folder.resolve("counts"));
        job = StreamCluster.submit(client, StreamSpec.parse("""
                name: soak
                program: {name: soak, output: '%s'}
                delivery: exactly-once
                execution: {workers: 3}
                checkpoint: {every: 500ms, store: file, path: '%s'}
                """.formatted(output, folder.resolve("checkpoints"))));
    }

    @Override
    public String unit() {
        return "results of a stream";
    }

    @Override
    public int step() throws IOException {
        int read = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(output, "*.jsonl")) {
            for (Path file : files) {
                for (String line : Files.readAllLines(file)) {
                    byte[] bytes = line.getBytes(UTF_8);
                    check(json.read(bytes, 0, bytes.length));
                    read++;
                }
                Files.delete(file);
            }
        }
        return read;
    }

    private void check(Count<Long, Window> result) {
        Figures.check(
                "the count of the key " + result.key(),
                (long) SoakProgram.PER_SECOND / SoakProgram.KEYS,
                result.count());
        if (result.key() < firstMissing || !ahead.add(result.key())) {
            throw new IllegalStateException("the stream has repeated " + result);
        }
        while (ahead.remove(firstMissing)) {
            firstMissing++;
        }
        if (ahead.size() > AHEAD_MAX) {
            throw new IllegalStateException("the stream has lost the result of the key " + firstMissing);
        }
    }

    @Override
    public String explainStall() throws InterruptedException {
        StreamStatus status = job.status();
        return status.line() + " " + status.explanation();
    }
}
