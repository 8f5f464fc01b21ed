package dev.hypha.samples;

import dev.hypha.DistributedRuntime;
import dev.hypha.Outcome;
import dev.hypha.samples.workers.DeployableWorkers;
import dev.hypha.samples.workers.NextVersion;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.Units;
import example.units.Prices;
import example.units.PricesCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// Activates a second version of some functions on running workers, and goes back. Look at [#run]: the calls never
/// stop, none fails, and each basket is priced by one version although its articles go to several workers.
public final class UnitsSample {
    private static final List<String> BASKET = List.of("tea", "bread", "olives");
    private static final int CALLERS = 8;
    private static final int BASKETS_OF_STEP = 300;

    private final DistributedRuntime cluster;
    private final Map<Prices.Total, LongAdder> totals = new ConcurrentHashMap<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private volatile boolean done;

    private UnitsSample(DistributedRuntime cluster) {
        this.cluster = cluster;
    }

    /// Runs the sample, and exits with 1 if a result is wrong.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        DeployKey key = DeployKey.generate();
        boolean isRight;
        try (DeployableWorkers workers = DeployableWorkers.start("units", key)) {
            isRight = new UnitsSample(workers.client()).run(key);
        }
        System.exit(isRight ? 0 : 1);
    }

    private boolean run(DeployKey key) throws IOException, InterruptedException {
        Units units = Units.of(cluster);
        units.deploy(Deployment.of("prices:1", NextVersion.present()), key);
        units.activate("prices:1", key);
        List<Thread> callers = Stream.generate(() -> Thread.startVirtualThread(this::call))
                .limit(CALLERS)
                .toList();
        observe(1);

        units.deploy(Deployment.of("prices:2", NextVersion.folder()), key);
        units.activate("prices:2", key);
        observe(2);

        units.activate("prices:1", key);
        observe(1);
        units.remove("prices:2", key, Duration.ofMinutes(1));
        System.out.println("prices:2 is removed");

        done = true;
        for (Thread each : callers) {
            each.join();
        }
        totals.keySet().stream()
                .filter(total -> !total.equals(expected(1)) && !total.equals(expected(2)))
                .forEach(total -> faults.add("a basket has the total " + total));
        faults.stream().limit(10).forEach(fault -> System.out.println("WRONG: " + fault));
        if (faults.isEmpty()) {
            System.out.printf(
                    "RIGHT: %d baskets; none has failed, and none has mixed the versions%n",
                    totals.values().stream().mapToLong(LongAdder::sum).sum());
        }
        return faults.isEmpty();
    }

    private void call() {
        try {
            while (!done) {
                switch (cluster.spawn(PricesCalls.basket(BASKET).in("prices")).outcome()) {
                    case Outcome.Success(var total) -> countOf(total).increment();
                    case Outcome.Failed(var _, var failure) -> faults.add(failure.message());
                }
            }
        } catch (InterruptedException e) {
            faults.add("a caller was interrupted");
        }
    }

    /// Lets the callers work for a while with a version.
    private void observe(int version) throws InterruptedException {
        Prices.Total first =
                cluster.spawn(PricesCalls.basket(BASKET).in("prices")).join();
        if (!first.equals(expected(version))) {
            faults.add("version " + version + " is active, and a basket has the total " + first);
        }
        long until = countOf(first).sum() + BASKETS_OF_STEP;
        while (countOf(first).sum() < until && faults.isEmpty()) {
            Thread.sleep(10);
        }
        System.out.println("prices:" + version + " is active: " + BASKET + " costs " + first.cents() + " cents");
    }

    private LongAdder countOf(Prices.Total total) {
        return totals.computeIfAbsent(total, _ -> new LongAdder());
    }

    private static Prices.Total expected(int version) {
        return new Prices.Total(version == 1 ? 1400 : 1260, Set.of(version));
    }
}
