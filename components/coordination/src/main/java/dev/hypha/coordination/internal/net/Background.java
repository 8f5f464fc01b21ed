package dev.hypha.coordination.internal.net;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Subscription;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.FailureSeries;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Runs the threads of watches, subscribers and candidacies, and interrupts them when the node ends. Thread safe.
public final class Background {
    private static final Logger LOG = NodeLog.of(Coordination.class);

    private final Set<Loop> running = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /// One round of a thread's work.
    @FunctionalInterface
    public interface Round {
        /// Does the work, and returns whether another round follows.
        boolean run() throws Exception;
    }

    /// Repeats a round until it is closed. After an exception the thread logs it, and waits for a second.
    ///
    /// @param what the subject of log lines, and the name of the thread
    public Subscription repeat(String what, Round round) {
        return start(new Loop(what, round, false));
    }

    /// The same for work under a lock, which its hold ends when the runtime drains.
    public Subscription repeatThroughDrain(String what, Round round) {
        return start(new Loop(what, round, true));
    }

    private Subscription start(Loop loop) {
        running.add(loop);
        loop.rounds.start();
        return loop;
    }

    /// Calls a listener of the application, and logs its exception.
    public static <T> void deliver(String what, Consumer<T> listener, Supplier<T> value) {
        try {
            listener.accept(value.get());
        } catch (RuntimeException e) {
            LOG.error("{} has failed for one value, and continues with the next", what, e);
        }
    }

    /// Lets no further round begin, and interrupts all but those of [#repeatThroughDrain].
    public void drain() {
        closed = true;
        running.stream().filter(each -> !each.outlastsDrain).forEach(Subscription::close);
    }

    public void close() {
        closed = true;
        running.forEach(Subscription::close);
    }

    private final class Loop implements Subscription {
        private final String what;
        private final Round round;
        private final boolean outlastsDrain;
        private final BackgroundLoop rounds;
        private final FailureSeries refusals = new FailureSeries();

        Loop(String what, Round round, boolean outlastsDrain) {
            this.outlastsDrain = outlastsDrain;
            this.what = what;
            this.round = round;
            this.rounds = new BackgroundLoop(
                    Thread.ofVirtual().name(what).inheritInheritableThreadLocals(false), this::runRound);
        }

        private Duration runRound() throws Exception {
            long begun = System.nanoTime();
            try {
                if (closed || !round.run()) {
                    running.remove(this);
                    return BackgroundLoop.END;
                }
                refusals.end();
                return Duration.ZERO;
            } catch (CoordinationException e) {
                if (e.kind() != CoordinationException.Kind.CLOSED
                        && !closed
                        && running.contains(this)
                        && refusals.isNew(e, Duration.ofNanos(System.nanoTime() - begun))) {
                    LOG.warn("{} keeps trying: {}", what, e.getMessage());
                }
                return Duration.ofSeconds(1);
            } catch (Exception e) {
                if (closed) { // as the work of a leader may fail when it is interrupted
                    return BackgroundLoop.END;
                }
                throw e;
            } catch (Error e) {
                throw new ExecutionException(e); // a listener that keeps failing must not end the node
            }
        }

        @Override
        public void close() {
            running.remove(this);
            rounds.close();
        }
    }
}
