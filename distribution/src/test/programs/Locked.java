import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.*;

/// Counts under a lock, with the calls of two runtimes.
class Locked {
    @DistributedFunction
    static void count() throws InterruptedException {
        Registers<Long> counts = Coordination.current().registers("shop", Long.class);
        try (Hold _ = Coordination.current().lock("shop", Duration.ofMinutes(1), Duration.ofMinutes(5))) {
            counts.put("count", counts.get("count").map(Versioned::value).orElse(0L) + 1);
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        for (int round = 0; round < 2; round++) {
            try (DistributedRuntime runtime = DistributedRuntime.open()) {
                List<JoinHandle<Void>> calls =
                        IntStream.range(0, 10).mapToObj(_ -> runtime.spawn(LockedCalls.count())).toList();
                for (JoinHandle<Void> each : calls) {
                    each.join();
                }
                System.out.println("counted " + Coordination.of(runtime).registers("shop", Long.class).get("count").orElseThrow().value());
            }
        }
    }
}
