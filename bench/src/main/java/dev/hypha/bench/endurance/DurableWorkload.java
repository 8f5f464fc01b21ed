package dev.hypha.bench.endurance;

import dev.hypha.DistributedRuntime;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.Figures;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.Submitted;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/// Submits parents with a step and a sleep. Each must end with the right result.
final class DurableWorkload implements Workload {
    private static final int AT_ONCE = 4;

    private final Durable durable;
    private long next;

    DurableWorkload(DistributedRuntime client) {
        this.durable = Durable.of(client);
    }

    @DistributedFunction(idempotent = true)
    static long parent(long number) throws InterruptedException {
        long doubled = Durable.current()
                .step("double", DurableWorkloadCalls.twice(number))
                .join();
        Durable.current().sleep("rest", Duration.ofMillis(100));
        return doubled + 1;
    }

    @DistributedFunction(idempotent = true)
    static long twice(long number) {
        return 2 * number;
    }

    @Override
    public String unit() {
        return "durable calls";
    }

    /// After a fault, the next step submits the same ids.
    @Override
    public int step() throws InterruptedException {
        try {
            List<Submitted<Long>> calls = LongStream.range(next, next + AT_ONCE)
                    .mapToObj(number -> durable.submit("soak/" + number, DurableWorkloadCalls.parent(number)))
                    .toList();
            for (int at = 0; at < AT_ONCE; at++) {
                Figures.check(
                        "the result of " + calls.get(at).id(),
                        2 * (next + at) + 1,
                        calls.get(at).join());
            }
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.UNAVAILABLE) {
                throw e;
            }
            return 0;
        }
        next += AT_ONCE;
        return AT_ONCE;
    }
}
