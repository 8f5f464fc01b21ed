package dev.hypha.core;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/// How the calls of a node use its processors at one moment.
///
/// @param processors how many the node has for calls
/// @param waitingWork the estimated processor time of the calls that wait for one, here or at their callers
/// @param stuck whether abandoned calls hold all of them, or a full heap has left a class unusable
/// @param functions the functions that have such calls, by name
public record ProcessorLoad(int processors, Duration waitingWork, boolean stuck, Map<String, Calls> functions) {
    /// Copies the map.
    public ProcessorLoad {
        functions = Map.copyOf(functions);
    }

    /// Numbers of calls, by their [ProcessorUse]. No call is counted twice.
    ///
    /// @param computing those that compute
    /// @param waitingByThemselves those that have begun, and wait
    /// @param waitingForProcessor those that begin when a processor is free
    /// @param abandoned those that have ended for their callers, but whose functions still compute
    public record Calls(int computing, int waitingByThemselves, int waitingForProcessor, int abandoned) {
        /// No calls.
        public static final Calls NONE = new Calls(0, 0, 0, 0);

        /// Adds other calls.
        ///
        /// @param other the calls to add
        /// @return the sums
        public Calls plus(Calls other) {
            return new Calls(
                    computing + other.computing,
                    waitingByThemselves + other.waitingByThemselves,
                    waitingForProcessor + other.waitingForProcessor,
                    abandoned + other.abandoned);
        }

        private static Calls one(ProcessorUse use) {
            return switch (use) {
                case COMPUTES -> new Calls(1, 0, 0, 0);
                case WAITS_BY_ITSELF -> new Calls(0, 1, 0, 0);
                case WAITS_FOR_PROCESSOR -> new Calls(0, 0, 1, 0);
            };
        }
    }

    /// The calls of all functions.
    ///
    /// @return the sums
    public Calls total() {
        return functions.values().stream().reduce(Calls.NONE, Calls::plus);
    }

    static ProcessorLoad of(Executions executions, UnsentCalls unsent, Predicate<Execution> counted) {
        Processors processors = executions.processors();
        Map<String, Calls> functions = new HashMap<>();
        for (Execution each : executions.all()) {
            if (each.isListed() && !each.hasEnded() && counted.test(each)) {
                ProcessorUse.of(each, executions.queue())
                        .ifPresent(use -> functions.merge(each.function().name(), Calls.one(use), Calls::plus));
            }
        }
        boolean stuck = processors.isStuck(); // first, so that a stuck node has calls to name
        processors.abandoned().stream()
                .filter(counted)
                .forEach(each -> functions.merge(each.function().name(), new Calls(0, 0, 0, 1), Calls::plus));
        return new ProcessorLoad(processors.count(), unsent.waitingWork(), stuck, functions);
    }
}
