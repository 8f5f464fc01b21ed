package dev.hypha.cli.internal.support;

import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Subscription;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A command that uses the coordination of a cluster.
public abstract class CoordinationCommand extends ClusterCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    @Option(
            names = "--answer-timeout",
            paramLabel = "DURATION",
            description = "How long to wait for a leader (default: ${DEFAULT-VALUE}).",
            defaultValue = "10s")
    private String answerTimeout = "10s";

    private Optional<ClusterRuntime> connected = Optional.empty();

    protected CoordinationCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final int run(ClusterRuntime runtime) throws InterruptedException {
        connected = Optional.of(runtime);
        return run(Coordination.of(runtime).within(timeout()));
    }

    /// The client, while the command runs.
    protected final ClusterRuntime runtime() {
        return connected.orElseThrow();
    }

    protected final Duration timeout() {
        return ClientOptions.duration(answerTimeout);
    }

    protected abstract int run(Coordination coordination) throws InterruptedException;

    protected final boolean isJson() {
        return output.isJson();
    }

    /// Prints a result as JSON if that was asked for, and otherwise for people.
    protected final void print(Object json, Runnable forPeople) {
        if (isJson()) {
            out().println(RecordJson.of(json).toPrettyString());
        } else {
            forPeople.run();
        }
    }

    /// Prints one line for each value of a subscription, until the count is reached or the output is closed.
    protected final <T> int follow(long count, Function<Consumer<T>, Subscription> subscribe, Function<T, String> line)
            throws InterruptedException {
        if (count < 1) {
            throw wrong("--count must be at least 1, was " + count);
        }
        AtomicLong left = new AtomicLong(count);
        CountDownLatch done = new CountDownLatch(1);
        try (Subscription _ = subscribe.apply(value -> {
            if (left.getAndDecrement() > 0) {
                out().println(isJson() ? line.apply(value) : DisplayText.line(line.apply(value)));
            }
            if (left.get() <= 0 || out().checkError()) {
                done.countDown();
            }
        })) {
            done.await();
        }
        return OK;
    }
}
