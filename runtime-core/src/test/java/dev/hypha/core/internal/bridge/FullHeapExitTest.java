package dev.hypha.core.internal.bridge;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A process whose heap stays full ends, and says why.
@Timeout(120)
class FullHeapExitTest {
    private static FullHeapExit exit() {
        return new FullHeapExit("the test", "raise -Xmx", 4, Duration.ofMillis(200));
    }

    /// Collects a heap of many live objects again and again, without any error.
    static final class Collecting {
        private Collecting() {}

        public static void main(String[] arguments) {
            exit().alsoWhenSlow().start();
            List<int[]> live = new ArrayList<>();
            while (live.add(new int[1])) {
                if (live.size() > 2_000_000) {
                    System.gc();
                }
            }
        }
    }

    /// Does the same with collections that are quick.
    static final class Slow {
        private Slow() {}

        public static void main(String[] arguments) {
            new FullHeapExit("the test", "raise -Xmx", 4, Duration.ofSeconds(2)).start();
            while (true) {
                System.gc();
            }
        }
    }

    /// Fills the heap, and keeps it full.
    static final class Leaking {
        static Object[] kept = {};

        private Leaking() {}

        public static void main(String[] arguments) {
            exit().start();
            Await.until(() -> Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(
                            each -> each.getName().endsWith("watch") && each.getState() == Thread.State.TIMED_WAITING));
            while (true) {
                try {
                    kept = new Object[] {kept, new byte[256]};
                } catch (OutOfMemoryError e) {
                    // like a loop that skips bad inputs
                }
            }
        }
    }

    @Test
    @Tag("process")
    void oneThatOnlyCollectsEnds() throws Exception {
        try (ChildJvm process =
                JvmCommand.of(Collecting.class).options("-Xmx160m").start()) {
            assertHas(process.endsWith(4), "HYP-RUN-009 the test ends");
        }
    }

    @Test
    @Tag("process")
    void oneThatFindsNoMemoryEnds() throws Exception {
        try (ChildJvm process = JvmCommand.of(Leaking.class).options("-Xmx24m").start()) {
            assertHas(process.endsWith(4), "HYP-RUN-009 the test ends, as its heap of 2", "raise -Xmx");
        }
    }

    @Test
    @Tag("process")
    void oneThatStillFindsMemoryOnlySaysWhyItIsSlow() throws Exception {
        try (ChildJvm process = JvmCommand.of(Slow.class).options("-Xmx24m").start()) {
            process.await("HYP-RUN-009 the test " + FullHeapExit.MOSTLY_COLLECTS);
            process.assertRuns();
        }
    }

    /// When it goes on, the watch may run before the probe, and see the collections from before.
    @Test
    void aProcessThatWasSuspendedGoesOn() {
        FullHeapExit exit = exit();
        long minute = Duration.ofMinutes(1).toNanos();
        assertFalse(exit.findsNoMemory(false, 9, 0));
        assertFalse(exit.findsNoMemory(false, 9, minute));
        assertFalse(exit.findsNoMemory(true, 9, minute + 1));

        assertEquals(
                List.of(false, false, false, true),
                Stream.of(2, 3, 4, 5)
                        .map(each -> exit.findsNoMemory(false, 1, each * minute))
                        .toList());
    }

    @Test
    void aPeriodWithWorkBeginsTheCountAgain() {
        FullHeapExit exit = exit();
        for (int paused : List.of(99, 99, 99, 99, 99, 80, 99, 99, 99, 99, 99)) {
            assertFalse(exit.isTooSlow(paused, 100));
        }
        assertTrue(exit.isTooSlow(99, 100));
    }
}
