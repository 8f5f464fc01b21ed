package dev.hypha.bench.alerts;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.internal.watch.Incident;
import dev.hypha.alerts.internal.watch.Rules;
import dev.hypha.alerts.internal.watch.Symptom;
import dev.hypha.alerts.internal.watch.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// A simulated cluster with the alerts that a console would raise.
final class WatchedCluster implements Watch.Outside {
    final SimulatedMetrics cluster;
    private final Map<String, Alert> alerts = new LinkedHashMap<>();
    private Watch watch = new Watch(Rules.DEFAULT, this);
    private int ids;

    WatchedCluster(int nodes, int functions, long seed) {
        cluster = new SimulatedMetrics(nodes, functions, seed);
    }

    @Override
    public String idFor(Symptom symptom, Predicate<String> isTaken) {
        return "alert-" + ++ids;
    }

    @Override
    public List<String> tasksOf(Symptom symptom) {
        return List.of();
    }

    /// Lets time pass, and returns the alerts that were raised meanwhile, in their latest state.
    List<Alert> run(Duration length) throws InterruptedException {
        return run(length, () -> {});
    }

    /// @param change runs before each period
    List<Alert> run(Duration length, Runnable change) throws InterruptedException {
        int before = alerts.size();
        for (long left = length.dividedBy(SimulatedMetrics.PERIOD); left > 0; left--) {
            change.run();
            watch.observe(cluster.next());
            for (Incident each : watch.incidents()) {
                Alert known = alerts.get(each.id());
                if (known == null || known.state() == Alert.State.OPEN) {
                    alerts.put(each.id(), each.alert());
                }
            }
        }
        return alerts().subList(before, alerts.size());
    }

    /// Lets time pass while nobody looks.
    void skip(Duration length) {
        LongStream.range(0, length.dividedBy(SimulatedMetrics.PERIOD)).forEach(_ -> cluster.next());
    }

    /// Replaces the console by one that has only what is stored.
    void restartConsole(Duration pause) throws IOException {
        Watch next = new Watch(Rules.DEFAULT, this);
        next.restoreSamples(watch.samples(0, watch.seriesCount()));
        skip(pause);
        next.restore(watch.incidents(), cluster.now());
        watch = next;
    }

    List<Alert> alerts() {
        return List.copyOf(alerts.values());
    }

    Watch watch() {
        return watch;
    }
}
