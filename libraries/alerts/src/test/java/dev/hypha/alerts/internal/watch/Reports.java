package dev.hypha.alerts.internal.watch;

import dev.hypha.alerts.Alert;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.NodeTotals;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Feeds a watch with the reports of three nodes, each of which ends 100 calls of one function in a period.
public final class Reports implements Watch.Outside {
    public static final Instant START = Instant.parse("2026-01-05T00:00:00Z");
    static final String FUNCTION = "shop.Shop.charge";

    public final Watch watch;
    public Instant now = START;
    boolean hasOlderNodes;
    List<KeyedFinding> findings = List.of();
    private final Map<String, NodeTotals.Attempts> attempts = new HashMap<>();
    private int ids;

    public Reports(Rules rules) {
        watch = new Watch(rules, this);
    }

    @Override
    public String idFor(Symptom symptom, Predicate<String> isTaken) {
        return "a" + ++ids;
    }

    @Override
    public List<String> tasksOf(Symptom symptom) {
        return List.of("1-1", "1-2");
    }

    /// Lets periods pass, and returns all alerts.
    ///
    /// @param millis how long a call takes on `worker-2`; on the others it takes 100
    public List<Alert> run(int periods, int millis, int failures) throws InterruptedException {
        for (int period = 0; period < periods; period++) {
            now = now.plusSeconds(10);
            Map<String, Observation.Report> reports = new TreeMap<>();
            for (String node : List.of("worker-1", "worker-2", "worker-3")) {
                boolean isSecond = node.equals("worker-2");
                NodeTotals.Attempts before = attempts.getOrDefault(node, NodeTotals.Attempts.NONE);
                attempts.put(
                        node,
                        new NodeTotals.Attempts(
                                before.succeeded() + 100,
                                before.failed() + (isSecond ? failures : 0),
                                before.runTime().plusMillis(100L * (isSecond ? millis : 100))));
                NodeTotals.Usage usage = new NodeTotals.Usage(Duration.ofHours(1), Duration.ZERO, 2, 100, 1000);
                reports.put(
                        node,
                        new Observation.Report(
                                1,
                                true,
                                new NodeTotals(
                                        new NodeLoad.Slots(8, 0, 0, 0), usage, Map.of(FUNCTION, attempts.get(node)))));
            }
            watch.observe(new Observation(now, reports, hasOlderNodes, findings));
        }
        return watch.incidents().stream().map(Incident::alert).toList();
    }
}
