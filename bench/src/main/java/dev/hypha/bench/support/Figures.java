package dev.hypha.bench.support;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What all benchmarks do with their measurements.
public final class Figures {
    private Figures() {}

    /// Work whose time is measured.
    @FunctionalInterface
    public interface Work {
        /// Does it once.
        void run() throws Exception;
    }

    /// The time that some work takes.
    public static double seconds(Work work) throws Exception {
        long begun = System.nanoTime();
        work.run();
        return (System.nanoTime() - begun) / 1e9;
    }

    /// The middle one of some values.
    public static double median(Collection<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    /// The processor time that a process has used.
    public static double processorSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    /// Prints a line of a Markdown table. Decimal numbers get three digits, or all before their point.
    public static void row(Object... cells) {
        System.out.println(Stream.of(cells).map(Figures::text).collect(Collectors.joining(" | ", "| ", " |")));
    }

    /// Begins a table.
    public static void header(String... names) {
        System.out.println();
        row((Object[]) names);
        System.out.println("|---" + "|--:".repeat(names.length - 1) + "|");
    }

    static String text(Object cell) {
        if (cell instanceof Double number) {
            return number.isNaN()
                    ? ""
                    : String.format(Locale.ROOT, number >= 100 ? "%,.0f" : number >= 10 ? "%.1f" : "%.2f", number);
        }
        return cell.toString();
    }

    /// Ends a benchmark whose result is wrong.
    public static void check(String what, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException(what + " is " + actual + " instead of " + expected);
        }
    }
}
