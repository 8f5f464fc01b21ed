package dev.hypha.stream.kafka;

import java.util.concurrent.Callable;

final class Waiting {
    private Waiting() {}

    /// Waits for a condition. The test's timeout ends the wait.
    static void until(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }
}
