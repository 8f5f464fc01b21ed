package dev.hypha;

import dev.hypha.spi.internal.progress.CountedScope;
import java.io.Console;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shows the progress of a job on one line: the work that is done, the total, the failures, the speed, the expected
/// end, and what is being worked on.
///
/// ```java
/// try (JoinScope<Bill> scope = runtime.scope(64);
///         ProgressLine line = ProgressLine.of(scope, files.size())) {
///     for (InputOutcome<String, Bill> file : scope.eachInput(files, BillingCalls::bill)) {
///         if (file.outcome() instanceof Failed(var call, var failure)) {
///             line.print(file.input() + ": " + failure.message());
///         }
///     }
/// }
/// ```
///
/// On a terminal the line is redrawn, and cut to its width. Elsewhere (logs of a CI server, pipes) a new line is
/// written after 2 seconds, then at growing intervals of up to a minute. It goes to standard error, so that the
/// output of the program stays clean. [#close] removes the line from a terminal; elsewhere it writes the last state.
///
/// All methods may be called from any thread. Text that the program prints on the terminal in other ways gets mixed
/// with the line.
public final class ProgressLine implements AutoCloseable {
    private static final long REDRAW_MILLIS = 100;
    private static final long LINE_MILLIS = 2_000;
    private static final long LINE_MILLIS_MAX = 60_000;
    private static final int REDRAWS_WITH_ONE_WIDTH = 20;
    private static final String ERASE = "\r\033[K";

    /// The line that is on the terminal now.
    private static final AtomicReference<@Nullable ProgressLine> SHOWN = new AtomicReference<>();

    private final Supplier<ProgressText> state;
    private final boolean terminal;
    private final PrintStream out;
    private final PrintStream lines;
    private final IntSupplier width;
    private final long begun = System.nanoTime();
    private final Thread painter =
            Thread.ofVirtual().name("hypha-progress-line").unstarted(this::paint);
    private final Thread atExit = new Thread(this::end, "hypha-progress-line-end");
    private boolean ended;

    /// Whether a line was written, or must be at the end, where there is no terminal.
    private volatile boolean owesLastLine = true;

    /// The state of some calls.
    ///
    /// @param counts of those that were spawned so far
    /// @param total how many there will be, 0 if not known
    /// @param remembered how many of the successes come from an earlier run
    /// @param running those without an outcome
    public record Calls(JoinScope.Counts counts, long total, long remembered, List<? extends JoinHandle<?>> running) {}

    ProgressLine(
            Supplier<ProgressText> state, boolean terminal, PrintStream out, PrintStream lines, IntSupplier width) {
        this.state = state;
        this.terminal = terminal;
        this.out = out;
        this.lines = lines;
        this.width = width;
    }

    /// Shows the progress of a scope. The running calls are shown with their names ([Call#named]) and the
    /// progress that they report.
    ///
    /// @param scope the scope whose calls are counted; may be closed before the line
    /// @param total how many calls there will be, 0 if not known
    /// @return the line, to be closed
    public static ProgressLine of(JoinScope<?> scope, long total) {
        checkTotal(total);
        if (scope instanceof CountedScope counted) {
            counted.expect(total);
        }
        return begin(() -> ProgressText.of(scope, total), System.out, System.err);
    }

    /// Shows the progress of one step of a job. Without a terminal, a step of less than 2 seconds writes nothing.
    ///
    /// @param calls called ten times a second, on a thread of the line
    /// @return the line, to be closed
    public static ProgressLine ofStep(Supplier<Calls> calls) {
        ProgressLine line = begin(() -> ProgressText.of(calls.get()), System.out, System.err);
        line.owesLastLine = false;
        return line;
    }

    /// Shows counts of any kind. The message says what is being worked on.
    ///
    /// ```java
    /// AtomicLong rows = new AtomicLong();
    /// ProgressLine line = ProgressLine.of(() -> new Progress(rows.get(), 0, "reading " + folder));
    /// ```
    ///
    /// @param progress called ten times a second, on a thread of the line
    /// @return the line, to be closed
    public static ProgressLine of(Supplier<Progress> progress) {
        return begin(() -> ProgressText.of(progress.get()), System.out, System.err);
    }

    /// Like [#of(Supplier)], but writes everything to one stream.
    ///
    /// @param progress called ten times a second, on a thread of the line
    /// @param out where to write; the line is redrawn if that is [System#out] and a terminal
    /// @return the line, to be closed
    public static ProgressLine of(Supplier<Progress> progress, PrintStream out) {
        return begin(() -> ProgressText.of(progress.get()), out, out);
    }

    private static void checkTotal(long total) {
        if (total < 0) {
            throw new IllegalArgumentException("the total must not be negative, was " + total);
        }
    }

    private static ProgressLine begin(Supplier<ProgressText> state, PrintStream out, PrintStream lines) {
        boolean terminal = out.equals(System.out)
                && !"dumb".equals(System.getenv("TERM"))
                && Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .isPresent();
        ProgressLine line = new ProgressLine(state, terminal, out, lines, TerminalText::terminalWidth);
        line.start();
        return line;
    }

    /// Starts showing.
    void start() {
        if (terminal) {
            SHOWN.set(this);
            Runtime.getRuntime().addShutdownHook(atExit); // Ctrl-C must not leave the line behind
        }
        painter.start();
    }

    /// Prints a text permanently, above the line.
    ///
    /// @param text one line or several
    public synchronized void print(String text) {
        out.println(terminal && !ended ? ERASE + text : text);
    }

    /// Prints a text above the line that the terminal shows, if any. For code that does not know the line.
    ///
    /// @param stream such as [System#err]
    /// @param text one line or several
    public static void printAbove(PrintStream stream, String text) {
        @Nullable ProgressLine line = SHOWN.get();
        if (line == null) {
            stream.println(text);
            return;
        }
        synchronized (line) {
            line.out.print(ERASE);
            line.out.flush();
            stream.println(text);
        }
    }

    private void paint() {
        try {
            int columns = 0;
            long pause = terminal ? REDRAW_MILLIS : LINE_MILLIS;
            for (int drawn = 0; ; drawn++) {
                Thread.sleep(pause);
                if (terminal) {
                    columns = drawn % REDRAWS_WITH_ONE_WIDTH == 0 ? width.getAsInt() : columns;
                    redraw(columns);
                } else {
                    owesLastLine = true;
                    writeLine();
                    pause = Math.min(2 * pause, LINE_MILLIS_MAX);
                }
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private String text() {
        return state.get().line(Duration.ofNanos(System.nanoTime() - begun));
    }

    /// Draws the line again. The last column stays free, because some terminals continue on the next line after
    /// it.
    void redraw(int columns) {
        String text = TerminalText.fitting(text(), columns - 1);
        synchronized (this) {
            if (!ended) {
                out.print(ERASE + text);
                out.flush();
            }
        }
    }

    private void writeLine() {
        String text = TerminalText.fitting(text(), Integer.MAX_VALUE);
        synchronized (this) {
            if (!ended) {
                lines.println(text);
            }
        }
    }

    /// Ends the line. A second time does nothing.
    @Override
    public void close() {
        if (!terminal && owesLastLine) {
            writeLine();
        }
        end();
        painter.interrupt();
        if (terminal) {
            try {
                var _ = Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException e) {
                // the program is already ending, and the hook has no effect any more
            }
        }
    }

    private synchronized void end() {
        if (!ended && terminal) {
            out.print(ERASE);
            out.flush();
        }
        SHOWN.compareAndSet(this, null);
        ended = true;
    }
}
