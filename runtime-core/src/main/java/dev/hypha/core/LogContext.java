package dev.hypha.core;

import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.inspection.ExecutionObserver;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;

/// Adds data of the running call to the log messages of its thread, in SLF4J's MDC: task, function, node, the name
/// that the caller gave to the call, and the trace, with the key that OpenTelemetry's own log bridges use. Name and
/// trace are only added if they exist. Afterwards the MDC has exactly its earlier content. Entries that the function
/// has added are removed too, so that an event loop, which runs many calls, carries nothing from one to the next.
final class LogContext {
    static final String TASK = "task";
    static final String FUNCTION = "function";
    static final String NODE = "node";
    static final String CALL = "call";
    static final String TRACE = "trace_id";
    /// All entries from the caller in one text, for patterns that do not know their keys.
    static final String CALLER_CONTEXT = "caller_context";

    /// Whether the logging library supports the MDC. If it does not, calls have no additional cost, because the
    /// JIT compiler removes the check.
    static final boolean KEPT = isKept(MDC.getMDCAdapter());

    private LogContext() {}

    private static boolean isKept(@Nullable MDCAdapter adapter) {
        return adapter != null && !(adapter instanceof NOPMDCAdapter);
    }

    /// Runs an action of an execution with the execution's data in the MDC.
    static @Nullable Object call(Execution execution, Supplier<@Nullable Object> action) {
        @Nullable Map<String, String> before = MDC.getCopyOfContextMap();
        CallerContext inherited = execution.callerContext();
        if (!inherited.entries().isEmpty()) { // first, so that a caller cannot replace the entries below
            inherited.entries().forEach(MDC::put);
            MDC.put(
                    CALLER_CONTEXT,
                    inherited.entries().entrySet().stream()
                            .map(each -> each.getKey() + "=" + each.getValue())
                            .collect(Collectors.joining(" ")));
        }
        MDC.put(TASK, execution.id().toString());
        MDC.put(FUNCTION, execution.function().name());
        MDC.put(NODE, execution.node().name());
        execution.name().ifPresent(name -> MDC.put(CALL, name));
        @Nullable ExecutionObserver observer = execution.observer();
        if (observer != null) {
            observer.traceContext().ifPresent(trace -> MDC.put(TRACE, trace.traceId()));
        }
        try {
            return action.get();
        } finally {
            if (before == null) {
                MDC.clear();
            } else {
                MDC.setContextMap(before);
            }
        }
    }
}
