package dev.hypha.bench.observation;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.bench.support.BenchFunctionsCalls;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Size;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.local.LocalTransport;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// Measures the cost of metrics and traces: the throughput with each kind of [Observers], as a ratio to that with
/// none, and the same for the processor time of a call. Both take turns in one JVM, so that other load on the machine
/// affects them equally. Figures are medians of many short rounds. Each kind of observers has a JVM of its own.
///
/// Processor time is the more reliable figure if other processes use the machine.
///
/// There are three kinds of calls: within a node; to another node over TCP, 64 at a time; and the same with a
/// function that computes for about 20 microseconds.
public final class ObservationOverhead {
    private static final int ROUNDS = Size.of(31, 1);
    private static final long ROUND_NANOS = 1_000_000L * Size.of(150, 20);
    private static final long WARM_UP_NANOS = 1_000_000L * Size.of(3000, 1);
    private static final int OUTSTANDING = 64;
    private static final int WORK = 20_000;

    private ObservationOverhead() {}

    /// A kind of call.
    private enum Kind {
        HERE("within a node"),
        THERE("over TCP"),
        WORKING("over TCP, 20 µs of work");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        Call<Integer> call(int i) {
            return switch (this) {
                case HERE -> BenchFunctionsCalls.add(i, 2).on(Placement.onNode(new NodeId("here")));
                case THERE -> BenchFunctionsCalls.add(i, 2).on(Placement.onNode(new NodeId("there")));
                case WORKING -> BenchFunctionsCalls.spin(WORK).on(Placement.onNode(new NodeId("there")));
            };
        }
    }

    /// Measures and prints a table.
    ///
    /// @param args none to print the table; the name of one of the [Observers] to measure only that one, in this
    ///     JVM
    /// @throws IOException if a JVM cannot be started
    /// @throws InterruptedException if interrupted
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length == 1) {
            measure(Observers.valueOf(args[0]));
            return;
        }
        List<Column> columns = new ArrayList<>();
        for (Observers each : Observers.values()) {
            columns.add(new Column(each, measuredApart(each)));
        }
        System.out.println("Throughput, as a ratio to none:");
        print(columns, Cell::ratio);
        System.out.println("Processor time of a call, as a ratio to none:");
        print(columns, Cell::processorRatio);
    }

    private static void print(List<Column> columns, ToDoubleFunction<Cell> figure) {
        PrintStream out = System.out;
        out.println(columns.stream()
                .map(each -> each.observers().title())
                .collect(Collectors.joining(" | ", "| calls | none, thousand/s | ", " |")));
        out.println("|---" + "|--:".repeat(columns.size() + 1) + "|");
        for (Kind kind : Kind.values()) {
            out.printf(
                    Locale.ROOT,
                    "| %s | %.0f | %s |%n",
                    kind.title,
                    columns.getFirst().cell(kind).perSecond() / 1000,
                    columns.stream()
                            .map(each -> String.format(Locale.ROOT, "%.2f", figure.applyAsDouble(each.cell(kind))))
                            .collect(Collectors.joining(" | ")));
        }
    }

    /// The figures of one kind of observers, by the title of the kind of calls.
    private record Column(Observers observers, Map<String, Cell> cells) {
        Cell cell(Kind kind) {
            return Objects.requireNonNull(cells.get(kind.title), () -> "nothing was measured of calls " + kind.title);
        }
    }

    /// @param perSecond calls a second with no listener
    /// @param ratio the throughput with a listener as a ratio to that with none
    /// @param processorRatio the processor time of a call with a listener as a ratio to that with none
    private record Cell(double perSecond, double ratio, double processorRatio) {}

    /// @param perSecond calls a second
    /// @param processorNanos processor time of the process for each call
    private record Speed(double perSecond, double processorNanos) {}

    /// Measures in a new JVM, because each kind of listener affects how the JVM compiles the code for the others.
    private static Map<String, Cell> measuredApart(Observers observers) throws IOException, InterruptedException {
        Map<String, Cell> cells = new LinkedHashMap<>();
        try (BenchJvm jvm = BenchJvm.start(List.of(), ObservationOverhead.class, observers.name())) {
            for (Kind kind : Kind.values()) {
                double[] values =
                        jvm.read().stream().mapToDouble(Double::parseDouble).toArray();
                cells.put(kind.title, new Cell(values[0], values[1], values[2]));
            }
        }
        return cells;
    }

    private static void measure(Observers observers) throws InterruptedException {
        try (LocalRuntime none = start(Observers.NONE);
                LocalRuntime observed = start(observers)) {
            for (Kind kind : Kind.values()) {
                measure(kind, none, observed);
            }
        }
    }

    private static LocalRuntime start(Observers observers) {
        LocalRuntimeBuilder builder =
                LocalRuntime.builder().node("here").node("there").transport(LocalTransport.TCP);
        observers.listeners().forEach(builder::listener);
        return builder.start();
    }

    private static void measure(Kind kind, LocalRuntime none, LocalRuntime observed) throws InterruptedException {
        for (LocalRuntime each : List.of(none, observed)) {
            Speed unusedWarmUp = run(kind, each, WARM_UP_NANOS);
        }
        double[] ratios = new double[ROUNDS];
        double[] processorRatios = new double[ROUNDS];
        double[] base = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            // compares each round with its neighbour, because the machine's speed changes from second to second
            boolean first = (round & 1) == 0;
            Speed one = run(kind, first ? none : observed, ROUND_NANOS);
            Speed other = run(kind, first ? observed : none, ROUND_NANOS);
            Speed without = first ? one : other;
            Speed with = first ? other : one;
            base[round] = without.perSecond;
            ratios[round] = with.perSecond / without.perSecond;
            processorRatios[round] = with.processorNanos / without.processorNanos;
        }
        BenchJvm.answer(median(base), median(ratios), median(processorRatios));
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    private static long processorNanos() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getProcessCpuTime()
                : 0;
    }

    private static Speed run(Kind kind, LocalRuntime runtime, long nanos) throws InterruptedException {
        ArrayDeque<JoinHandle<Integer>> out = new ArrayDeque<>(OUTSTANDING);
        long processorStart = processorNanos();
        long start = System.nanoTime();
        int calls = 0;
        while (System.nanoTime() - start < nanos) {
            for (int i = 0; i < OUTSTANDING; i++) {
                if (out.size() == OUTSTANDING) {
                    int unusedResult = out.removeFirst().join();
                }
                out.add(runtime.spawn(kind.call(i)));
                calls++;
            }
        }
        for (JoinHandle<Integer> each : out) {
            int unusedResult = each.join();
        }
        return new Speed(
                calls * 1e9 / (System.nanoTime() - start), (processorNanos() - processorStart) / (double) calls);
    }
}
