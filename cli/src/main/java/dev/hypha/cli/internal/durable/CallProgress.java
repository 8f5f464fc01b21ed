package dev.hypha.cli.internal.durable;

import java.io.PrintWriter;
import java.time.Duration;

/// Says every few seconds how many calls a command has gone through.
final class CallProgress {
    private static final long QUIET_NANOS = Duration.ofSeconds(3).toNanos();

    private final PrintWriter err;
    private final String total;
    private long done;
    private long shownNanos = System.nanoTime();

    /// @param total follows the number, if it is known
    CallProgress(PrintWriter err, String total) {
        this.err = err;
        this.total = total;
    }

    void advance() {
        done++;
        if (System.nanoTime() - shownNanos >= QUIET_NANOS) {
            shownNanos = System.nanoTime();
            err.println("calls done: " + done + total);
        }
    }
}
