package dev.hypha.coordination.internal.net;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Subscription;
import dev.hypha.spi.internal.BackgroundLoop;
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

    private final Set<Subscription> running = ConcurrentHashMap.newKeySet();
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
        Loop loop = new Loop(what, round);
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

    public void close() {
        closed = true;
        running.forEach(Subscription::close);
    }

    private final class Loop implements Subscription {
        private final String what;
        private final Round round;
        private final BackgroundLoop rounds;
        private boolean failing;

        Loop(String what, Round round) {
            this.what = what;
            this.round = round;
            this.rounds = new BackgroundLoop(
                    Thread.ofVirtual().name(what).inheritInheritableThreadLocals(false), this::runRound);
        }

        private Duration runRound() throws Exception {
            try {
                if (closed || !round.run()) {
                    running.remove(this);
                    return BackgroundLoop.END;
                }
                failing = false;
                return Duration.ZERO;
            } catch (CoordinationException e) {
                if (!failing && !closed && running.contains(this)) {
                    LOG.warn("{} keeps trying: {}", what, e.getMessage());
                }
                failing = true;
                return Duration.ofSeconds(1);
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
