package dev.hypha.graph.internal.edges;

import dev.hypha.spi.internal.Thresholds;

/// Ends long work when its thread is interrupted, where the code of sources or programs is on the call stack, and an
/// [InterruptedException] cannot be thrown. `Worker.perform` converts it to one.
///
/// The thread stays interrupted, so that code which swallows this exception is stopped at the next check.
public final class Interruption extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// The number of vertices to compute, or edges to scan, between two checks: some microseconds of work.
    public static final int BLOCK = Thresholds.of(1 << 12, 3);

    private Interruption() {
        super("the thread was interrupted", null, false, false);
    }

    /// Throws if this thread is interrupted. To be called for every [#BLOCK] of work.
    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new Interruption();
        }
    }
}
