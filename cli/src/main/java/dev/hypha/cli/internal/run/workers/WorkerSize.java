package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.spi.internal.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How much of its machine one worker may use. What is empty has no limit.
///
/// @param memory in bytes, for its heap, its buffers and its child processes together
public record WorkerSize(Optional<Integer> cpus, Optional<Long> memory) {
    private static final String PERCENTAGE = "-XX:MaxRAMPercentage=";

    /// That of Java. A larger one would take the memory of child JVMs and native programs.
    private static final double DEFAULT_PERCENTAGE = 25;

    /// The options with which a JVM takes the memory for that of its machine. It finds the limit by itself only if a
    /// control group enforces it.
    ///
    /// @param given the user's options, which may choose the heap
    /// @param isHeapChosen whether the host has chosen it
    public List<String> memoryOptions(List<String> given, boolean isHeapChosen) {
        List<String> options = new ArrayList<>();
        if (memory.isPresent()) {
            options.add("-D" + Launcher.GRANTED_MEMORY + "=" + memory.get());
            if (!isHeapChosen
                    && given.stream().noneMatch(each -> each.matches("-Xm[xs].*|-XX:(MaxRAM|MaxHeapSize)=.*"))) {
                options.add("-Xmx" + (long) (memory.get() * percentage(given) / 100 / 1024) + "k");
            }
        }
        return options;
    }

    /// Such as `4 processors and 3.9 GB`; empty if it has no limit.
    public Optional<String> text() {
        return Stream.of(
                        cpus.map(count -> Messages.count(count, "processor")),
                        memory.map(bytes -> String.format(Locale.ROOT, "%.1f GB", bytes / (double) (1 << 30))))
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + " and " + other);
    }

    private static double percentage(List<String> options) {
        return options.reversed().stream()
                .filter(each -> each.matches(PERCENTAGE + "\\d+(\\.\\d*)?"))
                .mapToDouble(each -> Double.parseDouble(each.substring(PERCENTAGE.length())))
                .findFirst()
                .orElse(DEFAULT_PERCENTAGE);
    }
}
