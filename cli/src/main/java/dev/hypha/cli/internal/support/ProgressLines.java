package dev.hypha.cli.internal.support;

import dev.hypha.Progress;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Consumer;

/// Prints the progress of an upload each second, and at its end. For one thread.
public final class ProgressLines implements Consumer<Progress> {
    private static final long QUIET_NANOS = 1_000_000_000;

    private final PrintWriter out;
    private long shownNanos = System.nanoTime() - QUIET_NANOS;

    public ProgressLines(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void accept(Progress progress) {
        boolean isEnd = progress.total() > 0 && progress.done() == progress.total();
        if (isEnd || System.nanoTime() - shownNanos >= QUIET_NANOS) {
            shownNanos = System.nanoTime();
            String bytes = String.format(Locale.ROOT, ": %,d of %,d bytes", progress.done(), progress.total());
            out.println(progress.message() + (progress.total() == 0 ? "" : bytes));
        }
    }
}
