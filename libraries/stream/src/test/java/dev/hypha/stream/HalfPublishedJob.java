package dev.hypha.stream;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.stream.connect.Generator;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/// A job that ends right after its first publication, before it can note that in a checkpoint. When it is resumed, only
/// the sink's marker keeps it from publishing those results again.
public final class HalfPublishedJob {
    private static final int VIEWS = 60;

    /// What the sink has when the job is done.
    public static final List<View> RESULTS =
            LongStream.range(0, VIEWS).mapToObj(HalfPublishedJob::view).toList();

    private HalfPublishedJob() {}

    private static View view(long number) {
        return View.of("/", number, number);
    }

    /// Runs the job until its first publication, with checkpoints in a folder.
    public static void begin(TransactionalSink<View> sink, Path folder) {
        Generator<View> slow = Generator.of(HalfPublishedJob::view).perSecond(20);
        assertHas(assertThrows(StreamException.class, () -> run(slow, new Doomed(sink), folder)), "has published");
    }

    /// Resumes the job, and waits for its end.
    public static void finish(TransactionalSink<View> sink, Path folder) throws InterruptedException {
        run(Generator.of(HalfPublishedJob::view), sink, folder);
    }

    private static void run(Generator<View> source, Sink<View> sink, Path folder) throws InterruptedException {
        try (CheckpointStore store = FileCheckpointStore.open(folder.resolve("store"));
                RunningStream job = StreamJob.of((in, out) ->
                                in.events("in", View.class, source.limit(VIEWS)).to(out.sink("out", sink)))
                        .named("half")
                        .exactlyOnce(store, Duration.ofMillis(300))
                        .start()) {
            job.join();
        }
    }

    private record Doomed(TransactionalSink<View> sink) implements TransactionalSink<View> {
        @Override
        public Writer<View> open(Context<View> context) throws IOException {
            return sink.open(context);
        }

        @Override
        public Transactions<View> openTransactions(Context<View> context) throws IOException {
            Transactions<View> real = sink.openTransactions(context);
            return new Transactions<>() {
                @Override
                public long published() throws IOException, InterruptedException {
                    return real.published();
                }

                @Override
                public void publish(long number, Iterable<View> results) throws IOException, InterruptedException {
                    real.publish(number, results);
                    if (results.iterator().hasNext()) {
                        throw new IllegalStateException("the sink has published");
                    }
                }

                @Override
                public void close() throws IOException {
                    real.close();
                }
            };
        }
    }
}
