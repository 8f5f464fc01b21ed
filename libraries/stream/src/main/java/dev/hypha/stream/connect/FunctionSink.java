package dev.hypha.stream.connect;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

/// A sink that calls a function of the runtime for each result, at least once and in any order. Immutable.
///
/// If a call is lost, times out or finds no node, it is repeated together with the other results of its round,
/// whether or not the function is `idempotent`. A call that throws, is denied, cannot be encoded or keeps killing
/// nodes ends the job, after the retries that the call itself asks for. Exactly once is refused.
public final class FunctionSink<T> implements Sink<T> {
    private static final int CONCURRENCY = 16;

    private final Function<T, Call<?>> call;
    private final int concurrency;

    private FunctionSink(Function<T, Call<?>> call, int concurrency) {
        if (concurrency < 1) {
            throw new IllegalArgumentException("the concurrency must be at least 1, was " + concurrency);
        }
        this.call = call;
        this.concurrency = concurrency;
    }

    /// Makes a call of each result, as in `FunctionSink.calling(AlertsCalls::send)`.
    public static <T> FunctionSink<T> calling(Function<T, Call<?>> call) {
        return new FunctionSink<>(call, CONCURRENCY);
    }

    /// Sets how many calls of each worker run at a time; 16 by default.
    public FunctionSink<T> concurrency(int calls) {
        return new FunctionSink<>(call, calls);
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) {
        DistributedRuntime runtime = runtimeOf(context);
        return results -> {
            Deque<JoinHandle<?>> running = new ArrayDeque<>();
            try {
                for (T result : results) {
                    awaitAtMost(concurrency - 1, running);
                    running.add(runtime.spawn(call.apply(result)));
                }
                awaitAtMost(0, running);
            } finally {
                running.forEach(JoinHandle::cancel);
            }
        };
    }

    static DistributedRuntime runtimeOf(Sink.Context<?> context) {
        return context.runtime()
                .orElseThrow(() -> new StreamException(
                        StreamException.Kind.PROGRAM,
                        "a sink of functions or topics needs a node; give the job one with StreamJob.runtime"));
    }

    private static void awaitAtMost(int left, Deque<JoinHandle<?>> running) throws IOException, InterruptedException {
        for (; running.size() > left; running.remove()) {
            try {
                running.element().join();
            } catch (CallFailedException e) {
                if (isForGood(e.failure())) {
                    throw e;
                }
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    private static boolean isForGood(Failure failure) {
        return failure instanceof Failure.Threw
                || failure instanceof Failure.Denied
                || failure instanceof Failure.Incompatible
                || failure instanceof Failure.Poisoned;
    }
}
