package dev.hypha.transport.internal;

import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;

/// Logs where an event loop is blocked. Other nodes only see that its connections fall silent, and the node's own log
/// would show nothing.
///
/// It gives the loop a task that does nothing, and counts the periods until that has run. A clock would also count
/// pauses of the whole JVM.
final class LoopWatch {
    private static final Logger LOG = NodeLog.of(LoopWatch.class);
    private static final long PERIOD_SECONDS = 2;

    static final int PERIODS_MAX = 5;

    private final Thread thread;
    private final Executor loop;
    private volatile boolean pending;
    private long periods;

    LoopWatch(Thread thread, Executor loop) {
        this.thread = thread;
        this.loop = loop;
    }

    /// Runs an event loop on this thread, and watches it until it ends. The loop begins again after an `Error`.
    ///
    /// @param loop adds a task to the loop
    /// @param body runs the loop
    static void runWatched(Executor loop, Runnable body) {
        LoopWatch watch = new LoopWatch(Thread.currentThread(), loop);
        Thread watching = Thread.ofVirtual()
                .name("hypha-loop-watch")
                .start(ErrorGuard.restarting("the watch of an event loop", watch::lookRegularly));
        ErrorGuard.restarting("an event loop", body).run();
        watching.interrupt();
    }

    private void lookRegularly() {
        try {
            while (true) {
                Thread.sleep(PERIOD_SECONDS * 1_000);
                look();
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            // The loop has ended.
        }
    }

    /// Checks whether the last task has run. If so, adds the next one.
    void look() {
        if (pending) {
            if (++periods == PERIODS_MAX) {
                warn();
            }
            return;
        }
        if (periods >= PERIODS_MAX) {
            LOG.info("the event loop {} runs again, after {} s", thread.getName(), periods * PERIOD_SECONDS);
        }
        periods = 0;
        pending = true;
        try {
            loop.execute(() -> pending = false);
        } catch (OutOfMemoryError e) {
            pending = false;
            throw e;
        }
    }

    private void warn() {
        StackTraceElement[] frames = thread.getStackTrace();
        Exception stack = new Exception("the stack of " + thread.getName());
        stack.setStackTrace(frames);
        LOG.warn(
                "HYP-RUN-013 the event loop {} has been blocked for {} s in {}; its connections send and receive"
                        + " nothing meanwhile. Listeners and nonBlocking functions must not wait",
                thread.getName(),
                periods * PERIOD_SECONDS,
                firstOutsideTheJdk(frames),
                stack);
    }

    private static String firstOutsideTheJdk(StackTraceElement[] frames) {
        return Arrays.stream(frames)
                .filter(frame -> !String.valueOf(frame.getModuleName()).matches("(java|jdk)\\..*"))
                .map(StackTraceElement::toString)
                .findFirst()
                .orElse("the JDK");
    }
}
