package dev.hypha.graph.internal.engine;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Looks for what another node has written. A network file system may show a new file late.
final class LateFiles {
    private static final int LOOKS = 10;
    private static final Duration PAUSE = Duration.ofMillis(300);

    private LateFiles() {}

    /// Whether one of several looks, within about three seconds, finds the files.
    static boolean appear(BooleanSupplier areThere) throws InterruptedException {
        for (int look = 1; look < LOOKS; look++) {
            if (areThere.getAsBoolean()) {
                return true;
            }
            Thread.sleep(PAUSE);
        }
        return areThere.getAsBoolean();
    }
}
