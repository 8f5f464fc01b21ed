package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A process that only collects garbage ends.
@Timeout(120)
class ThrashingExitTest {
    /// Collects a heap of many live objects again and again, without any error.
    static final class Collecting {
        private Collecting() {}

        public static void main(String[] arguments) {
            new ThrashingExit(Duration.ofMillis(200)).start();
            List<int[]> live = new ArrayList<>();
            while (live.add(new int[1])) {
                if (live.size() > 2_000_000) {
                    System.gc();
                }
            }
        }
    }

    @Test
    @Tag("process")
    void itSaysWhyAndEndsWithStatus4() throws Exception {
        try (ChildJvm process =
                JvmCommand.of(Collecting.class).options("-Xmx160m").start()) {
            String log = process.endsWith(4);
            assertTrue(log.contains("HYP-RUN-009"), log);
        }
    }

    @Test
    void aPeriodWithWorkBeginsTheCountAgain() {
        ThrashingExit exit = new ThrashingExit(ThrashingExit.PERIOD);
        for (int paused : List.of(99, 99, 99, 99, 99, 80, 99, 99, 99, 99, 99)) {
            assertFalse(exit.isFatal(paused, 100));
        }
        assertTrue(exit.isFatal(99, 100));
    }
}
