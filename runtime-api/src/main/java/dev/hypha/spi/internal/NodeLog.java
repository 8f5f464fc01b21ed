package dev.hypha.spi.internal;

import dev.hypha.spi.TaskBinding;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.helpers.FormattingTuple;

/// A logger for code that runs on a node's own threads. A separate thread writes its lines, so that a log that nobody
/// reads does not stop heartbeats, timers and connections, whichever logging library the program uses.
///
/// While the log keeps up, the caller waits for each line, so lines keep their order and survive the end of the
/// process. Once a line takes too long, callers do not wait until the log has caught up. Lines beyond the limit of the
/// queue are dropped, and their number is logged.
public final class NodeLog extends FormattingLogger {
    private static final long serialVersionUID = 1;

    /// Read with the first logger, so that a JVM that a test has started records its uncaught exceptions from then on.
    private static final boolean IS_TESTED = BugRecord.IS_ON;

    private static final int LINES_MAX = 2_048;
    private static final int CHARS_MAX = 16 * 1024;
    private static final long PATIENCE_MILLIS = 100;
    /// A thread that keeps the JVM alive is not one that answers other nodes, and the JVM may end after it.
    private static final long PROGRAM_PATIENCE_MILLIS = 2_000;

    private static final ThreadPoolExecutor WRITER = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(LINES_MAX),
            Thread.ofPlatform()
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .name("hypha-log")
                    .factory());
    private static final AtomicLong DROPPED = new AtomicLong();
    private static volatile boolean stalled;

    private final transient Logger target;

    NodeLog(Logger target) {
        this.target = target;
    }

    /// Returns the logger of a class.
    ///
    /// @param owner the class
    /// @return a logger with its name
    public static Logger of(Class<?> owner) {
        return new NodeLog(LoggerFactory.getLogger(owner));
    }

    /// Returns a logger whose name the manual promises, whichever class writes to it.
    public static Logger named(String name) {
        return new NodeLog(LoggerFactory.getLogger(name));
    }

    /// Makes users' text fit for a line of a log: it cannot begin another line, nor steer a terminal.
    public static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]", "?");
    }

    /// Runs an action that writes to the log or to a stream beside it, and waits for it as for a line.
    ///
    /// @param writing the action
    public static void write(Runnable writing) {
        Thread caller = Thread.currentThread();
        CountDownLatch written = new CountDownLatch(1);
        try {
            WRITER.execute(() -> {
                try {
                    Thread.currentThread().setName(caller.getName()); // logs show the name of the thread
                    writing.run();
                    caughtUp();
                } finally {
                    Thread.currentThread().setName("hypha-log");
                    written.countDown();
                }
            });
        } catch (RejectedExecutionException full) {
            DROPPED.incrementAndGet();
            return;
        }
        if (!stalled || !caller.isDaemon()) {
            await(written, caller.isDaemon() || stalled ? PATIENCE_MILLIS : PROGRAM_PATIENCE_MILLIS);
        }
    }

    private static void await(CountDownLatch written, long millis) {
        boolean interrupted = Thread.interrupted();
        try {
            if (!written.await(millis, TimeUnit.MILLISECONDS)) {
                stalled = true;
            }
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void caughtUp() {
        if (WRITER.getQueue().isEmpty()) {
            stalled = false;
            long dropped = DROPPED.getAndSet(0);
            if (dropped > 0) {
                LoggerFactory.getLogger(NodeLog.class)
                        .warn(
                                "HYP-RUN-010 {} lines are missing here, as the log was not read or written in time",
                                dropped);
            }
        }
    }

    @Override
    void log(Level level, FormattingTuple line) {
        @Nullable Throwable thrown = line.getThrowable();
        String whole = String.valueOf(line.getMessage());
        String text = whole.length() <= CHARS_MAX ? whole : whole.substring(0, CHARS_MAX) + "... (cut)";
        if (IS_TESTED
                && level.getSeverity() >= Level.WARNING.getSeverity()
                && (thrown instanceof RuntimeException || thrown instanceof Error)) {
            BugRecord.caught(text, thrown);
        }
        if (TaskBinding.CURRENT.isBound() && Thread.currentThread().isVirtual()) {
            log(level, text, thrown); // a function's thread may wait, and the line belongs to its task
            return;
        }
        @Nullable Map<String, String> context = MDC.getCopyOfContextMap();
        write(() -> {
            MDC.setContextMap(context == null ? new HashMap<>() : context);
            log(level, text, thrown);
        });
    }

    private void log(Level level, String text, @Nullable Throwable thrown) {
        switch (level) {
            case ERROR -> target.error(text, thrown);
            case WARNING -> target.warn(text, thrown);
            case INFO -> target.info(text, thrown);
            case DEBUG -> target.debug(text, thrown);
            default -> target.trace(text, thrown);
        }
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return IS_TESTED || target.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return IS_TESTED || target.isErrorEnabled();
    }
}
