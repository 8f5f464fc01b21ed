package dev.hypha.bench.alerts;

import dev.hypha.NodeId;
import dev.hypha.alerts.internal.watch.Observation;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.NodeTotals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The reports of a made-up cluster in virtual time. Its functions are busy and rare, steady and heavy-tailed; its
/// load follows the day; its queues are mostly empty; and some of its calls always fail.
final class SimulatedMetrics {
    static final Duration PERIOD = Duration.ofSeconds(10);

    private static final double SECONDS = 10;
    private static final long HEAP_MAX = 1L << 30;
    private static final int DRAWS_MAX = 8;

    final List<Node> nodes = new ArrayList<>();
    final List<Job> functions = new ArrayList<>();
    private final RandomGenerator random;
    private Instant now = Instant.parse("2026-01-05T00:00:00Z");

    /// A function. Its fields can be changed to cause faults, like those of a [Node].
    static final class Job {
        final String name;
        final double callsPerSecond;
        final double seconds;
        final double spread;
        final boolean isHeavyTailed;
        double failing;
        double callFactor = 1;
        double slowdown = 1;
        private double mood;
        private Instant lastFailure = Instant.MIN;

        /// The first is busy, and the second is constant.
        private Job(int number, RandomGenerator random) {
            name = "shop.Shop.f" + number;
            callsPerSecond = number < 2 ? 20 : Math.exp(random.nextDouble(Math.log(0.02), Math.log(200)));
            seconds = number < 2 ? 0.1 : Math.exp(random.nextDouble(Math.log(0.002), Math.log(2)));
            spread = number == 1 ? 0 : random.nextDouble(0.2, 1.2);
            isHeavyTailed = number % 4 == 2;
            failing = number % 5 == 3 ? random.nextDouble(0.02) : 0;
        }
    }

    /// A worker.
    static final class Node {
        final String name;
        double slowdown = 1;
        double callFactor = 1;
        double queued;
        double leaked;
        boolean isPresent = true;
        boolean isCutOff;
        boolean takesCalls = true;
        private final Map<String, NodeTotals.Attempts> attempts = new HashMap<>();
        private final double speed;
        private long incarnation;
        private double uptime = 86_400;
        private double processorSeconds;
        private double mood;
        private double burst;
        private double heap = 0.3;

        private Node(String name, RandomGenerator random) {
            this.name = name;
            this.speed = random.nextDouble(0.85, 1.15);
        }

        /// Starts a new process, which is slow at first.
        void restart() {
            incarnation++;
            uptime = 0;
            processorSeconds = 0;
            heap = 0.05;
            attempts.clear();
            isPresent = true;
            takesCalls = true;
        }
    }

    SimulatedMetrics(int nodeCount, int functionCount, long seed) {
        random = new SplittableRandom(seed);
        IntStream.range(0, nodeCount).forEach(_ -> addNode());
        IntStream.range(0, functionCount).forEach(i -> functions.add(new Job(i, random)));
    }

    Node addNode() {
        nodes.add(new Node("worker-" + (nodes.size() + 1), random));
        return nodes.getLast();
    }

    Instant now() {
        return now;
    }

    /// Lets a period pass.
    Observation next() {
        now = now.plus(PERIOD);
        double ofDay = 1 - 0.5 * Math.cos(2 * Math.PI * (double) (now.getEpochSecond() % 86_400) / 86_400);
        double shares = nodes.stream().mapToDouble(SimulatedMetrics::share).sum();
        functions.forEach(each -> each.mood = wander(each.mood));
        Map<String, Observation.Report> reports = new TreeMap<>();
        List<KeyedFinding> findings = new ArrayList<>();
        for (Node node : nodes) {
            if (node.isCutOff) {
                findings.add(finding("node-down", node.name, Optional.of(new NodeId(node.name)), Optional.empty()));
            } else if (node.isPresent) {
                double load = ofDay * share(node) * nodes.size() / shares;
                functions.forEach(each -> call(node, each, load));
                reports.put(node.name, new Observation.Report(node.incarnation, node.takesCalls, totals(node, load)));
            }
        }
        functions.stream()
                .filter(each -> each.lastFailure.isAfter(now.minus(FunctionActivity.RECENT)))
                .forEach(each ->
                        findings.add(finding("function-fails", each.name, Optional.empty(), Optional.of(each.name))));
        return new Observation(now, reports, false, findings);
    }

    private static KeyedFinding finding(String rule, String subject, Optional<NodeId> node, Optional<String> function) {
        return new KeyedFinding(
                rule, subject, node, function, 1, new Finding(Finding.Severity.FAILING, subject + ": " + rule, "", ""));
    }

    private static double share(Node node) {
        return node.isPresent && node.takesCalls && !node.isCutOff ? node.callFactor : 0;
    }

    private double wander(double mood) {
        return 0.98 * mood + 0.2 * random.nextGaussian();
    }

    private void call(Node node, Job function, double load) {
        long calls = poisson(
                function.callsPerSecond * function.callFactor * load * SECONDS * Math.exp(0.12 * function.mood));
        long failed = function.failing > 0 ? Math.min(calls, poisson((double) calls * function.failing)) : 0;
        double factor = node.speed
                * node.slowdown
                * function.slowdown
                * (node.uptime < 90 ? 4 : 1)
                * (function.spread == 0 ? 1 : Math.exp(0.08 * node.mood + 0.05 * function.mood));
        double seconds = runTime(function, calls - failed) * factor;
        long ticks = (long) (seconds / 0.02 + random.nextDouble());
        NodeTotals.Attempts before = node.attempts.getOrDefault(function.name, NodeTotals.Attempts.NONE);
        node.attempts.put(
                function.name,
                new NodeTotals.Attempts(
                        before.succeeded() + calls - failed,
                        before.failed() + failed,
                        before.runTime().plusMillis(20 * ticks)));
        function.lastFailure = failed > 0 ? now : function.lastFailure;
    }

    /// Few calls are drawn one by one. The sum of many is near its mean, except for the longest call of a heavy tail.
    private double runTime(Job function, long calls) {
        double sum = 0;
        for (int i = 0; i < Math.min(calls, DRAWS_MAX); i++) {
            sum += Math.exp(function.spread * (random.nextGaussian() - function.spread / 2));
        }
        if (calls > DRAWS_MAX) {
            sum = (double) calls + (sum - DRAWS_MAX) * Math.sqrt((double) calls / DRAWS_MAX);
        }
        double longest = function.isHeavyTailed ? Math.pow((double) calls / (1 - random.nextDouble()), 1 / 1.5) : 0;
        return function.seconds * (Math.max(sum, 0.1 * (double) calls) + longest);
    }

    private long poisson(double mean) {
        if (mean > 20) {
            return Math.max(0, Math.round(mean + Math.sqrt(mean) * random.nextGaussian()));
        }
        long count = 0;
        for (double time = random.nextExponential(); time < mean; time += random.nextExponential()) {
            count++;
        }
        return count;
    }

    private NodeTotals totals(Node node, double load) {
        node.uptime += SECONDS;
        node.mood = wander(node.mood);
        node.processorSeconds += 4
                * SECONDS
                * Math.clamp((node.uptime < 90 ? 0.9 : 0.2 * load) * Math.exp(0.15 * random.nextGaussian()), 0, 1);
        node.burst =
                random.nextInt(200) == 0 ? 20 * Math.exp(random.nextGaussian()) : node.burst * random.nextDouble(0.6);
        node.heap = random.nextInt(6) == 0 ? (node.heap + 0.3 + 0.03 * random.nextGaussian()) / 2 : node.heap;
        NodeTotals.Usage usage = new NodeTotals.Usage(
                Duration.ofSeconds((long) node.uptime),
                Duration.ofMillis((long) (node.processorSeconds * 1000)),
                4,
                (long) (Math.min(1, node.heap + node.leaked) * HEAP_MAX),
                HEAP_MAX);
        return new NodeTotals(new NodeLoad.Slots(64, 0, (int) (node.burst + node.queued), 0), usage, node.attempts);
    }
}
