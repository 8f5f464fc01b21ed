package dev.hypha.testkit.coordination;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Clients that read, write and compare-and-set the same registers at random, and record what they see.
public final class RegisterLoad {
    private static final int OPERATIONS_PER_KEY = 1000;

    private final AtomicLong begun = new AtomicLong();
    private final Map<Long, RegisterHistory> histories = new ConcurrentHashMap<>();
    private final List<FutureTask<Boolean>> clients = new ArrayList<>();
    private volatile boolean stopped;

    /// Starts a thread for each client.
    ///
    /// @param registers each client's access to one empty space
    /// @param reads how they read
    /// @param seed chooses the operations
    public RegisterLoad(List<Registers<Long>> registers, Reads reads, long seed) {
        SplittableRandom seeds = new SplittableRandom(seed);
        for (Registers<Long> each : registers) {
            SplittableRandom random = seeds.split();
            clients.add(new FutureTask<>(() -> {
                while (!stopped) {
                    operate(each, reads, random);
                    Thread.sleep(random.nextInt(4));
                }
                return true;
            }));
        }
        clients.forEach(Thread::startVirtualThread);
    }

    private void operate(Registers<Long> registers, Reads reads, SplittableRandom random) throws InterruptedException {
        long value = begun.incrementAndGet(); // unique, so a value stands for its revision
        String key = "key-" + value / OPERATIONS_PER_KEY;
        RegisterHistory history = histories.computeIfAbsent(value / OPERATIONS_PER_KEY, _ -> new RegisterHistory());
        int kind = random.nextInt(4);
        long called = System.nanoTime();
        RegisterHistory.@Nullable Operation write = null;
        try {
            Condition condition = Condition.always();
            if (kind == 0) {
                write = new RegisterHistory.Wrote(value);
            } else {
                Optional<Versioned<Long>> read = registers.get(key, reads);
                long seen = read.map(Versioned::value).orElse(0L);
                history.add(new RegisterHistory.Got(seen), called, System.nanoTime());
                if (kind > 1) {
                    return;
                }
                write = new RegisterHistory.Swapped(seen, value);
                condition = read.map(Versioned::unchanged).orElse(Condition.absent());
                called = System.nanoTime();
            }
            registers.put(key, value, condition);
            history.add(write, called, System.nanoTime());
        } catch (CoordinationException e) {
            if (e.kind() == CoordinationException.Kind.CONFLICT && write instanceof RegisterHistory.Swapped swap) {
                history.add(new RegisterHistory.NotSwapped(swap.expected()), called, System.nanoTime());
            } else if (e.kind() != CoordinationException.Kind.UNAVAILABLE) {
                throw e;
            } else if (write != null) {
                history.add(write, called, RegisterHistory.UNKNOWN);
            }
        }
    }

    /// The progress of the clients.
    ///
    /// @return how many operations they have begun
    public long operations() {
        return begun.get();
    }

    /// Stops the clients, and checks all histories.
    ///
    /// @return a text for each register whose history is not linearizable
    /// @throws ExecutionException if a client has failed unexpectedly
    public List<String> stopAndCheck() throws InterruptedException, ExecutionException {
        stopped = true;
        for (FutureTask<Boolean> client : clients) {
            client.get();
        }
        return histories.values().stream()
                .flatMap(history -> history.violation().stream())
                .toList();
    }
}
