package dev.hypha.bench.calls;

import dev.hypha.bench.support.Figures;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Keeps a number of calls outstanding, and checks their results. With one, a thread calls and waits. With more, each
/// lane makes its next call from the completion of its last one, so that no thread of the harness is in the way.
final class CallLoad {
    private static final int SAMPLES_MAX = 1 << 20;

    /// What is called.
    ///
    /// @param bytes the size of the record's body, or 0 for the sum of two numbers
    record Shape(String name, int bytes, List<Integer> outstanding) {}

    /// What was measured. The times are those of one lane.
    record Result(long calls, double seconds, double p50Micros, double p99Micros) {}

    private final CallSystem system;
    private final byte[] body;
    private final LongAdder calls = new LongAdder();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final long[] samples = new long[SAMPLES_MAX];
    private int sampled;
    private volatile boolean isStopped;

    CallLoad(CallSystem system, Shape shape) {
        this.system = system;
        this.body = new byte[shape.bytes];
        new Random(1).nextBytes(body);
    }

    private CompletableFuture<?> call() {
        return body.length == 0 ? system.add(40, 2) : system.echo(1_000_000_000_007L, "payload-name", body);
    }

    private boolean isRight(@Nullable Object result) {
        return result instanceof Payload payload
                ? payload.body().length == body.length && payload.body()[body.length - 1] == body[body.length - 1]
                : Integer.valueOf(42).equals(result);
    }

    private void sample(long begun) {
        samples[sampled++ % SAMPLES_MAX] = System.nanoTime() - begun;
    }

    Result run(int outstanding, Duration time) throws InterruptedException, ExecutionException {
        long begun = System.nanoTime();
        if (outstanding == 1) {
            do {
                long called = System.nanoTime();
                Figures.check("a result is right", true, isRight(call().get()));
                sample(called);
                calls.increment();
            } while (System.nanoTime() - begun < time.toNanos());
        } else {
            CountDownLatch ended = new CountDownLatch(outstanding);
            for (int lane = 0; lane < outstanding; lane++) {
                new Lane(lane == 0, ended).next();
            }
            Thread.sleep(time);
            isStopped = true;
            ended.await();
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
        long[] sorted = Arrays.stream(samples, 0, Math.min(sampled, SAMPLES_MAX))
                .sorted()
                .toArray();
        return new Result(
                calls.sum(), seconds, sorted[sorted.length / 2] / 1e3, sorted[(int) (sorted.length * 0.99)] / 1e3);
    }

    private final class Lane implements BiConsumer<Object, @Nullable Throwable> {
        private final boolean isTimed;
        private final CountDownLatch ended;
        private long called;

        Lane(boolean isTimed, CountDownLatch ended) {
            this.isTimed = isTimed;
            this.ended = ended;
        }

        void next() {
            called = isTimed ? System.nanoTime() : 0;
            var _ = call().whenComplete(this);
        }

        @Override
        public void accept(Object result, @Nullable Throwable thrown) {
            boolean isRight = thrown == null && isRight(result);
            if (!isRight) {
                failure.set(thrown != null ? thrown : new IllegalStateException("a result is wrong: " + result));
            } else if (isTimed) {
                sample(called);
            }
            calls.increment();
            if (isStopped || !isRight) {
                ended.countDown();
            } else {
                next();
            }
        }
    }
}
