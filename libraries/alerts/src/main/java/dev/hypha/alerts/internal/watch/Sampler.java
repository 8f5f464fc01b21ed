package dev.hypha.alerts.internal.watch;

import dev.hypha.core.NodeTotals;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Turns the counters that workers report into samples.
final class Sampler {
    /// Nodes time calls in steps of 20 ms. A sample of short calls waits until they have taken several steps.
    private static final Duration RUN_TIME_MIN = Duration.ofMillis(200);

    /// A node that is much younger than others still loads classes and fills caches for so long.
    private static final Duration WARM_UP = Duration.ofMinutes(3);

    private static final Duration FORGOTTEN = Duration.ofHours(1);
    private static final int CALLS_FOR_LOAD = 20;

    private final Map<String, Worker> workers = new HashMap<>();

    private static final class Worker {
        Observation.Report report;
        Instant at;

        /// The counters at each function's last sample of durations.
        final Map<String, NodeTotals.Attempts> timed;

        final Map<String, FailureRate> failures = new HashMap<>();

        Worker(Observation.Report report, Instant at) {
            this.report = report;
            this.at = at;
            this.timed = new HashMap<>(report.totals().functions());
        }
    }

    /// The attempts of a function on all nodes, in a second.
    private static final class Rates {
        double ended;
        double failed;
    }

    /// The samples since the observation before. The first report of a process gives none.
    Map<SeriesKey, Double> sample(Observation now) {
        Map<SeriesKey, Double> samples = new LinkedHashMap<>();
        Map<String, Rates> functions = new HashMap<>();
        Map<String, Double> loads = new HashMap<>();
        Duration oldest = now.reports().values().stream()
                .map(it -> it.totals().process().uptime())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        boolean isComplete = true;
        double seconds = 0;
        for (Map.Entry<String, Observation.Report> each : now.reports().entrySet()) {
            String node = each.getKey();
            Observation.Report report = each.getValue();
            Worker worker = workers.get(node);
            if (worker == null
                    || worker.report.incarnation() != report.incarnation()
                    || !now.at().isAfter(worker.at)) {
                workers.put(node, new Worker(report, now.at()));
                isComplete = false;
                continue;
            }
            seconds = (double) Duration.between(worker.at, now.at()).toNanos() / 1e9;
            double load = count(worker, report.totals(), seconds, functions);
            Duration uptime = report.totals().process().uptime();
            if (report.takesCalls()
                    && (uptime.compareTo(WARM_UP) > 0 || uptime.multipliedBy(4).compareTo(oldest) > 0)) {
                loads.put(node, load);
                durations(node, worker, report.totals(), samples);
                process(node, worker.report.totals().process(), report.totals(), seconds, samples);
            } else {
                worker.timed.putAll(report.totals().functions());
            }
            worker.report = report;
            worker.at = now.at();
        }
        workers.values().removeIf(worker -> worker.at.plus(FORGOTTEN).isBefore(now.at()));
        if (isComplete) {
            functions.forEach((function, rates) -> rates(function, rates, samples));
        }
        loads(loads, seconds, samples);
        return samples;
    }

    /// Counts the attempts of a worker, and returns how many have ended in a second.
    private static double count(Worker worker, NodeTotals totals, double seconds, Map<String, Rates> functions) {
        double load = 0;
        for (Map.Entry<String, NodeTotals.Attempts> each : totals.functions().entrySet()) {
            NodeTotals.Attempts before =
                    worker.report.totals().functions().getOrDefault(each.getKey(), NodeTotals.Attempts.NONE);
            long succeeded = each.getValue().succeeded() - before.succeeded();
            long failed = each.getValue().failed() - before.failed();
            worker.failures
                    .computeIfAbsent(each.getKey(), _ -> new FailureRate())
                    .add(succeeded, failed, seconds);
            Rates rates = functions.computeIfAbsent(each.getKey(), _ -> new Rates());
            rates.ended += (double) (succeeded + failed) / seconds;
            rates.failed += (double) failed / seconds;
            load += (double) (succeeded + failed) / seconds;
        }
        return load;
    }

    private static void durations(String node, Worker worker, NodeTotals totals, Map<SeriesKey, Double> samples) {
        totals.functions().forEach((function, attempts) -> {
            NodeTotals.Attempts before = worker.timed.getOrDefault(function, NodeTotals.Attempts.NONE);
            Duration runTime = attempts.runTime().minus(before.runTime());
            long calls = attempts.succeeded() - before.succeeded();
            if (calls > 0 && runTime.compareTo(RUN_TIME_MIN) >= 0) {
                worker.timed.put(function, attempts);
                samples.put(
                        new SeriesKey(Metric.DURATION, Optional.of(node), Optional.of(function)),
                        (double) runTime.toMillis() / 1e3 / (double) calls);
            }
        });
    }

    private static void process(
            String node, NodeTotals.Usage before, NodeTotals totals, double seconds, Map<SeriesKey, Double> samples) {
        NodeTotals.Usage usage = totals.process();
        samples.put(
                SeriesKey.ofNode(Metric.QUEUE, node), (double) totals.slots().queued());
        if (usage.heapAfterCollectionBytes() > 0) {
            samples.put(
                    SeriesKey.ofNode(Metric.HEAP, node),
                    (double) usage.heapAfterCollectionBytes() / (double) usage.heapMaxBytes());
        }
        double used =
                (double) usage.processorTime().minus(before.processorTime()).toNanos() / 1e9;
        samples.put(SeriesKey.ofNode(Metric.PROCESSOR, node), Math.clamp(used / seconds / usage.processors(), 0, 1));
    }

    private static void rates(String function, Rates rates, Map<SeriesKey, Double> samples) {
        samples.put(SeriesKey.ofFunction(Metric.CALLS, function), rates.ended);
        if (rates.ended > 0) {
            samples.put(SeriesKey.ofFunction(Metric.FAILURES, function), rates.failed / rates.ended);
        }
    }

    private static void loads(Map<String, Double> loads, double seconds, Map<SeriesKey, Double> samples) {
        double all = loads.values().stream().mapToDouble(Double::doubleValue).sum();
        if (loads.size() > 1 && all * seconds >= CALLS_FOR_LOAD) {
            // Beside idle nodes the ratio would have no limit.
            loads.forEach((node, own) -> samples.put(
                    SeriesKey.ofNode(Metric.LOAD, node), own / Math.max((all - own) / (loads.size() - 1), own / 100)));
        }
    }

    /// The share of failed attempts on each node where a function fails often.
    Map<String, Double> failing(String function, Set<String> nodes) {
        Map<String, Double> shares = new TreeMap<>();
        for (String node : nodes) {
            Optional.ofNullable(workers.get(node))
                    .map(worker -> worker.failures.get(function))
                    .filter(FailureRate::isHigh)
                    .ifPresent(rate -> shares.put(node, rate.share()));
        }
        return shares;
    }
}
