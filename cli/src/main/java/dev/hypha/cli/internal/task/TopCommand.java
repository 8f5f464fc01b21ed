package dev.hypha.cli.internal.task;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ConnectionSample;
import dev.hypha.cluster.Operator;
import dev.hypha.core.FunctionLimit;
import dev.hypha.core.FunctionLoad;
import dev.hypha.core.NodeLoad;
import dev.hypha.core.ProcessorLoad;
import dev.hypha.core.ProcessorLoad.Calls;
import dev.hypha.processes.internal.node.ProcessReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `top` command: shows the load of a cluster's nodes and functions, live.
@Command(
        name = "top",
        description = "Shows the load of a cluster's nodes and functions, repeatedly until Ctrl-C.",
        footer = {"", OperatorCommand.EXIT_CODES})
final class TopCommand extends OperatorCommand {
    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[2J";
    private static final int FUNCTIONS_SHOWN = 15;
    private static final double MEBIBYTE = 1 << 20;

    @Option(names = "--once", description = "Measure for the time --every, print the result once, and exit.")
    private boolean once;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "The time between two measurements, used to compute rates (default: ${DEFAULT-VALUE}).",
            defaultValue = "1s")
    private String every = "1s";

    @Option(
            names = "--connections",
            description = "Show all connections, not only those that are interrupted or have resumed.")
    private boolean allConnections;

    TopCommand(Surroundings surroundings) {
        super(surroundings);
    }

    /// The loads at one moment.
    ///
    /// @param processors without the nodes of older versions
    /// @param limits likewise
    /// @param connections likewise
    private record Look(
            Answers<NodeLoad> answers,
            long nanos,
            Map<NodeId, ProcessorLoad> processors,
            Map<NodeId, List<FunctionLimit>> limits,
            ConnectionSample connections,
            ProcessTables processes) {
        static Look at(Operator operator, ClusterRuntime runtime) throws InterruptedException {
            Answers<NodeLoad> loads = operator.load();
            Operator answering = operator.asking(loads.answered().keySet());
            return new Look(
                    loads,
                    System.nanoTime(),
                    answering.processors().answered(),
                    answering.limits().answered(),
                    ConnectionSample.of(answering.connections().answered()),
                    new ProcessTables(ProcessReports.ask(runtime, loads.answered()::containsKey)
                            .answered()));
        }

        Optional<ProcessorLoad> processorsOf(NodeId node) {
            return Optional.ofNullable(processors.get(node));
        }

        /// Empty if the function runs only on nodes of older versions.
        Optional<Calls> callsOf(String function) {
            return processors.entrySet().stream()
                    .filter(each -> each.getValue().functions().containsKey(function)
                            || Objects.requireNonNull(answers.answered().get(each.getKey()))
                                    .functions()
                                    .containsKey(function))
                    .map(each -> each.getValue().functions().getOrDefault(function, Calls.NONE))
                    .reduce(Calls::plus);
        }

        /// The calls that a node has started per second since an earlier measurement.
        double rate(Look before, NodeId node) {
            NodeLoad now = answers.answered().get(node);
            NodeLoad then = before.answers.answered().get(node);
            if (now == null || then == null) {
                return 0;
            }
            long started = now.slots().started() - then.slots().started();
            return Math.max(0, started) * 1e9 / Math.max(1, nanos - before.nanos);
        }
    }

    @Override
    protected ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(ProcessReports.catalogue());
    }

    @Override
    protected int run(Operator operator) throws InterruptedException {
        Duration pause = ClientOptions.duration(every);
        if (!pause.isPositive()) {
            throw wrong("--every must be more than 0, such as 1s; was " + every);
        }
        Look before = Look.at(operator, runtime());
        while (true) {
            Thread.sleep(pause);
            Look now = Look.at(operator, runtime());
            if (!once && !isJson()) {
                out().print(HOME_AND_CLEAR);
            }
            if (isJson()) {
                print(json(before, now));
            } else {
                table(before, now);
            }
            int code = warned(now.answers);
            if (once || code == NOT_WELL) {
                return code;
            }
            before = now;
        }
    }

    private void table(Look before, Look now) {
        Table nodes = new Table("NODE", "CALLS/S", "SLOTS", "QUEUED", "CPU", "HEAP", "UP", "COMPUTING", "WAITING-WORK");
        now.answers
                .answered()
                .forEach((node, load) -> nodes.add(
                        node.name(),
                        String.format(Locale.ROOT, "%.0f", now.rate(before, node)),
                        load.slots().taken() + "/" + load.slots().concurrency(),
                        "" + load.slots().queued(),
                        load.machine().cpuLoad() < 0
                                ? "-"
                                : percent(load.machine().cpuLoad()),
                        String.format(
                                Locale.ROOT,
                                "%.0f/%.0f MiB",
                                load.machine().heapUsedBytes() / MEBIBYTE,
                                load.machine().heapMaxBytes() / MEBIBYTE),
                        DisplayText.duration(load.machine().uptime()),
                        now.processorsOf(node).map(TopCommand::computing).orElse("-"),
                        now.processorsOf(node)
                                .map(it -> DisplayText.duration(it.waitingWork()))
                                .orElse("-")));
        nodes.print(out());
        out().println();
        Table functions = new Table(
                "FUNCTION",
                "RUNNING",
                "WAITING",
                "QUEUED",
                "COMPUTES",
                "WAITS-BY-ITSELF",
                "WAITS-FOR-CPU",
                "ABANDONED");
        List<Map.Entry<String, FunctionLoad>> busiest = busiest(now);
        for (Map.Entry<String, FunctionLoad> each : busiest.subList(0, Math.min(FUNCTIONS_SHOWN, busiest.size()))) {
            FunctionLoad load = each.getValue();
            Optional<Calls> calls = now.callsOf(each.getKey());
            functions.add(
                    each.getKey(),
                    "" + load.running(),
                    "" + load.waiting(),
                    "" + load.queued(),
                    cell(calls, Calls::computing),
                    cell(calls, Calls::waitingByThemselves),
                    cell(calls, Calls::waitingForProcessor),
                    cell(calls, Calls::abandoned));
        }
        if (busiest.isEmpty()) {
            out().println("no function runs");
        } else {
            functions.print(out());
        }
        printLimits(now);
        now.processes.print(out());
        new ConnectionTable(now.connections.since(before.connections)).print(out(), allConnections);
        out().flush();
    }

    private void printLimits(Look now) {
        if (now.limits.values().stream().allMatch(List::isEmpty)) {
            return;
        }
        Table table = new Table("FUNCTION", "NODE", "WAITS-FOR-LIMIT", "LIMIT");
        now.limits.forEach((node, limits) ->
                limits.forEach(each -> table.add(each.function(), node.name(), "" + each.waiting(), each.describe())));
        out().println();
        table.print(out());
    }

    private static String computing(ProcessorLoad load) {
        Calls calls = load.total();
        return (calls.computing() + calls.abandoned()) + "/" + load.processors() + (load.stuck() ? " (stuck)" : "");
    }

    private static String cell(Optional<Calls> calls, ToIntFunction<Calls> number) {
        return calls.map(it -> "" + number.applyAsInt(it)).orElse("-");
    }

    private static String percent(double share) {
        return Math.round(share * 100) + "%";
    }

    private static List<Map.Entry<String, FunctionLoad>> busiest(Look now) {
        Map<String, FunctionLoad> all = new HashMap<>();
        now.answers
                .answered()
                .values()
                .forEach(node -> node.functions().forEach((name, load) -> all.merge(name, load, FunctionLoad::plus)));
        // A function may have only abandoned calls.
        now.processors
                .values()
                .forEach(node -> node.functions().keySet().forEach(name -> all.putIfAbsent(name, FunctionLoad.NONE)));
        List<Map.Entry<String, FunctionLoad>> sorted = new ArrayList<>(new TreeMap<>(all).entrySet());
        sorted.sort(Comparator.comparingInt((Map.Entry<String, FunctionLoad> each) ->
                        each.getValue().running()
                                + each.getValue().waiting()
                                + each.getValue().queued())
                .reversed());
        return sorted;
    }

    private static Map<String, Object> json(Look before, Look now) {
        List<Map<String, Object>> nodes = new ArrayList<>();
        now.answers.answered().forEach((node, load) -> {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("node", node.name());
            each.put("callsPerSecond", now.rate(before, node));
            each.put("slotsTaken", load.slots().taken());
            each.put("concurrency", load.slots().concurrency());
            each.put("queued", load.slots().queued());
            each.put("started", load.slots().started());
            each.put(
                    "cpuLoad",
                    load.machine().cpuLoad() < 0 ? null : load.machine().cpuLoad());
            each.put("processors", load.machine().processors());
            each.put("heapUsedBytes", load.machine().heapUsedBytes());
            each.put("heapMaxBytes", load.machine().heapMaxBytes());
            each.put("uptimeSeconds", JsonOutput.seconds(load.machine().uptime()));
            now.processorsOf(node).ifPresent(it -> {
                each.put("processorLimit", it.processors());
                put(it.total(), each);
                each.put("waitingWorkSeconds", JsonOutput.seconds(it.waitingWork()));
                each.put("stuck", it.stuck());
            });
            each.put(
                    "limits",
                    now.limits.getOrDefault(node, List.of()).stream()
                            .map(TopCommand::limitJson)
                            .toList());
            now.processes.json(node).ifPresent(it -> each.put("processes", it));
            nodes.add(each);
        });
        List<Map<String, Object>> functions = new ArrayList<>();
        for (Map.Entry<String, FunctionLoad> each : busiest(now)) {
            Map<String, Object> function = new LinkedHashMap<>();
            function.put("function", each.getKey());
            function.put("running", each.getValue().running());
            function.put("waiting", each.getValue().waiting());
            function.put("queued", each.getValue().queued());
            now.callsOf(each.getKey()).ifPresent(calls -> put(calls, function));
            functions.add(function);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("nodes", nodes);
        json.put("functions", functions);
        json.put("connections", new ConnectionTable(now.connections.since(before.connections)).json());
        json.put("unanswered", unanswered(now.answers));
        return json;
    }

    private static Map<String, Object> limitJson(FunctionLimit limit) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("function", limit.function());
        json.put("calls", limit.calls());
        json.put("reason", limit.reason());
        json.put("waiting", limit.waiting());
        return json;
    }

    private static void put(Calls calls, Map<String, Object> json) {
        json.put("computing", calls.computing());
        json.put("waitingByThemselves", calls.waitingByThemselves());
        json.put("waitingForProcessor", calls.waitingForProcessor());
        json.put("abandoned", calls.abandoned());
    }
}
