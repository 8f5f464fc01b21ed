package dev.hypha.simulation.scenario;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.testkit.internal.mix.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The programs that work under locks, and the check that no two do so at once.
final class Holders {
    /// Half of the shortest TTL.
    private static final Duration NOTICE = Duration.ofSeconds(4);

    /// Work ends within this time, after its notice or interrupt.
    private static final int WORK_MILLIS_MAX = 3_000;

    private static final List<String> LOCKS = List.of("shop/stock", "mail");

    private final Scheduler scheduler = Scheduler.current();
    private final RandomGenerator random;
    private final Duration ttl;
    private final boolean needNotice;
    private final Map<String, String> workerByLock = new HashMap<>();
    private final Map<String, Long> lastTokens = new HashMap<>();
    private final Set<String> killed = new HashSet<>();

    /// For each program, its process and its lock.
    private final List<List<String>> programs = new ArrayList<>();

    private int holds;

    /// @param needNotice whether a fault may outlast the TTL
    Holders(RandomGenerator random, Duration ttl, boolean needNotice) {
        this.random = random;
        this.ttl = ttl;
        this.needNotice = needNotice;
    }

    int holds() {
        return holds;
    }

    /// How many claims a process may have to a lock.
    int programsOf(String process, String lock) {
        return Collections.frequency(programs, List.of(process, lock));
    }

    /// Its threads go on, but a real process would do no more work.
    void killed(String process) {
        killed.add(process);
        workerByLock.values().removeIf(process::equals);
    }

    void startOn(NodeProcess process) {
        process.act(node -> {
            for (int left = random.nextInt(1, 3); left > 0; left--) {
                String lock = LOCKS.get(random.nextInt(LOCKS.size()));
                Coordination coordination = random.nextInt(4) == 0
                        ? Coordination.of(node).within(Duration.ofMillis(500))
                        : Coordination.of(node);
                programs.add(List.of(process.name, lock));
                if (lock.equals(LOCKS.getLast())) {
                    var _ = coordination.stand(lock, ttl, hold -> lead(process.name, hold));
                } else {
                    Thread.startVirtualThread(() -> takeTurns(process.name, coordination, lock));
                }
            }
        });
    }

    private void lead(String process, Hold hold) throws InterruptedException {
        if (needNotice || random.nextBoolean()) {
            hold.beforeLoss(NOTICE, Thread.currentThread()::interrupt);
        }
        begin(process, hold);
        try {
            Thread.sleep(Duration.ofDays(1));
        } finally {
            finish(process, hold);
        }
    }

    private void takeTurns(String process, Coordination coordination, String lock) {
        while (true) {
            try (Hold hold = coordination.lock(lock, ttl, Duration.ofSeconds(random.nextInt(20)))) {
                begin(process, hold);
                finish(process, hold); // a hold begins with half of its TTL or more
            } catch (CoordinationException e) {
                if (e.kind() == CoordinationException.Kind.CLOSED) {
                    return;
                }
            } catch (InterruptedException e) {
                scheduler.trace().threw("a holder", e);
            }
            scheduler.pass(Duration.ofMillis(random.nextInt(100, 1_000)).toNanos());
        }
    }

    private void begin(String process, Hold hold) {
        String lock = hold.lock();
        long token = hold.token();
        if (killed.contains(process)) {
            return;
        }
        holds++;
        scheduler.trace().add(() -> "begins under " + hold);
        @Nullable String other = workerByLock.put(lock, process);
        if (other != null) {
            scheduler
                    .trace()
                    .violated(
                            Invariant.AT_MOST_ONCE,
                            "two holders work at once",
                            process + " and " + other + " under " + lock);
        }
        if (token <= Objects.requireNonNullElse(lastTokens.put(lock, token), 0L)) {
            scheduler.trace().violated(Invariant.ORDER, "a token does not grow", hold.toString());
        }
    }

    /// Does work that no interrupt ends.
    private void finish(String process, Hold hold) {
        scheduler.pass(Duration.ofMillis(random.nextInt(WORK_MILLIS_MAX)).toNanos());
        scheduler.trace().add(() -> "ends under " + hold);
        workerByLock.remove(hold.lock(), process);
    }
}
