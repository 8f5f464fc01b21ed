package dev.hypha.bench.alerts;

import dev.hypha.alerts.Alert;
import dev.hypha.console.spi.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// The faults of a simulated cluster. Each lasts half an hour, and has a random size.
enum ClusterFault {
    SLOW_NODE("duration"),
    RISING_QUEUE("queue"),
    LEAKING_MEMORY("heap"),
    FAILING_FUNCTION("function-fails"),
    PARTITION("node-down"),
    SKEWED_LOAD("load");

    private static final Duration LENGTH = Duration.ofMinutes(30);
    private static final Duration REST = Duration.ofMinutes(90);

    private final String rule;

    ClusterFault(String rule) {
        this.rule = rule;
    }

    /// What came of some faults.
    ///
    /// @param found the faults with an alert that has the right rule, and names the right node or function
    /// @param others all other alerts: false ones, and second ones of a fault
    record Result(List<ClusterFault> found, List<Alert> others) {}

    /// Causes each fault twice in the day that follows the first hours of a cluster.
    static Result dayWithAll(WatchedCluster watched, long seed) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(seed);
        List<ClusterFault> faults = new ArrayList<>(List.of(values()));
        faults.addAll(List.of(values()));
        Collections.shuffle(faults, random);
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        watched.run(Duration.ofHours(3));
        for (ClusterFault fault : faults) {
            fault.cause(watched, random, result);
            result.others.addAll(watched.run(REST));
        }
        return result;
    }

    private void cause(WatchedCluster watched, SplittableRandom random, Result result) throws InterruptedException {
        List<SimulatedMetrics.Node> nodes = watched.cluster.nodes;
        int place = random.nextInt(nodes.size());
        SimulatedMetrics.Node node = nodes.get(place);
        SimulatedMetrics.Node neighbour = nodes.get((place + 1) % nodes.size());
        SimulatedMetrics.Job function = watched.cluster.functions.get(random.nextInt(watched.cluster.functions.size()));
        double usuallyFailing = function.failing;
        double size = random.nextDouble(1, 2);
        List<Alert> raised = new ArrayList<>(watched.run(LENGTH, () -> {
            switch (this) {
                case SLOW_NODE -> node.slowdown = 2.5 * size;
                case RISING_QUEUE -> node.queued += size;
                case LEAKING_MEMORY -> node.leaked += 0.0015 * size;
                case FAILING_FUNCTION -> function.failing = 0.2 * size;
                case PARTITION -> List.of(node, neighbour).forEach(each -> each.isCutOff = true);
                case SKEWED_LOAD -> node.callFactor = 2.5 * size;
            }
        }));
        if (this == LEAKING_MEMORY) {
            node.restart();
        }
        node.slowdown = 1;
        node.queued = 0;
        node.leaked = 0;
        node.callFactor = 1;
        node.isCutOff = false;
        neighbour.isCutOff = false;
        function.failing = usuallyFailing;
        raised.stream()
                .filter(alert -> this == FAILING_FUNCTION
                        ? alert.function().equals(Optional.of(function.name))
                                && alert.severity() == Finding.Severity.FAILING
                        : alert.rule().equals(rule)
                                && alert.node()
                                        .filter(it -> it.equals(node.name)
                                                || (this == PARTITION && it.equals(neighbour.name)))
                                        .isPresent())
                .findFirst()
                .ifPresent(alert -> {
                    raised.remove(alert);
                    result.found.add(this);
                });
        result.others.addAll(raised);
    }
}
