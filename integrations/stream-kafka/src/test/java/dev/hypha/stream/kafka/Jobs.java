package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.Await.until;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.LongStream;

/// Parts of the jobs of the tests. As an extension, it names the program `copy`.
public final class Jobs implements StreamExtension {
    static final StreamProgram COPY = (in, out) -> in.events("in", View.class).to(out.sink("out"));

    public Jobs() {}

    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of("copy", _ -> COPY);
    }

    static List<View> views(long from, long to) {
        return LongStream.range(from, to)
                .mapToObj(number -> View.of("/", number, number))
                .toList();
    }

    static <T> Sink<T> into(Collection<T> received) {
        return _ -> results -> results.forEach(received::add);
    }

    /// Waits for a condition, unless the job fails.
    static void await(RunningStream job, Callable<Boolean> condition) throws Exception {
        until(() -> {
            if (job.progress().phase().isEnd()) {
                throw new AssertionError(job.join().line());
            }
            return condition.call();
        });
    }

    static void awaitExplanation(RunningStream job, String part) throws Exception {
        await(job, () -> job.progress().explanation().toString().contains(part));
    }

    static String failure(StreamJob job) {
        try (RunningStream running = job.start()) {
            return assertThrows(StreamException.class, running::join).getMessage();
        }
    }
}
