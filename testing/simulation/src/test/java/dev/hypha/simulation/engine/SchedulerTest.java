package dev.hypha.simulation.engine;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.testkit.internal.mix.Violation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchedulerTest {
    @Test
    void someSeedsLoseAnUpdateAndOthersDoNot() {
        Set<Integer> sums = new HashSet<>();
        for (long seed = 1; seed <= 500; seed++) {
            Scheduler scheduler = new Scheduler(seed, null);
            AtomicInteger sum = new AtomicInteger();
            Runnable add = () -> {
                int before = sum.get();
                Stalls.point("Counter", "Counter.add#0");
                sum.set(before + 1);
            };
            scheduler.run(() -> {
                scheduler.stalls().enable(true);
                Thread.startVirtualThread(add);
                Thread.startVirtualThread(add);
                scheduler.pass(Duration.ofSeconds(1).toNanos());
            });
            sums.add(sum.get());
        }
        assertEquals(Set.of(1, 2), sums);
    }

    @Test
    void aHangFailsTheSeed() {
        assertEquals(List.of("the scenario does not end"), violations(new CompletableFuture<>()::join));
    }

    @Test
    void spinningFailsTheSeed() {
        assertEquals(
                List.of("the nodes spin"),
                violations(() -> IntStream.range(0, 50_000_000).forEach(_ -> Stalls.point("Loop", "Loop.spin#0"))));
    }

    @Test
    void aWaitForTheRealClockIsRefused() {
        Runnable escapes = () -> {
            Stalls.point("Sleeper", "Sleeper.sleep#0");
            LockSupport.parkNanos(Duration.ofDays(1).toNanos());
        };
        assertHas(
                assertThrows(IllegalStateException.class, () -> violations(escapes))
                        .toString(),
                "real clock",
                "parkNanos");
    }

    private static List<String> violations(Runnable scenario) {
        Scheduler scheduler = new Scheduler(1, null);
        scheduler.run(scenario);
        return scheduler.trace().violations().stream().map(Violation::kind).toList();
    }
}
