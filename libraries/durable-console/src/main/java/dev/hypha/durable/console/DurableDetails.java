package dev.hypha.durable.console;

import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Event;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// [DurableOperator.Details] under other names, because the records of all routes share one namespace in the OpenAPI
/// file.
///
/// @param published the JSON of each published value
/// @param awaited see [DurableOperator#awaited]
record DurableDetails(
        CallStatus status,
        String options,
        List<String> callers,
        Optional<String> traceId,
        Optional<DurableFailure> failure,
        int crashes,
        List<DurableStep> steps,
        long stepCount,
        List<DurableWait> waits,
        Map<String, String> published,
        Optional<String> owner,
        List<DurableAwaited> awaited) {

    record DurableAwaited(Event.Kind kind, String name) {}

    record DurableFailure(String code, String message, String stackTrace) {}

    record DurableStep(String name, CallStatus status) {}

    record DurableWait(String name, boolean signal, Optional<Instant> until, boolean received, boolean over) {}

    static DurableDetails of(
            DurableOperator.Details call, Map<String, String> published, Optional<String> owner, List<Event> awaited) {
        return new DurableDetails(
                call.status(),
                call.options(),
                call.callers(),
                call.traceId(),
                call.failure().map(it -> new DurableFailure(it.code(), it.message(), it.stackTrace())),
                call.crashes(),
                call.steps().stream()
                        .map(it -> new DurableStep(it.name(), it.status()))
                        .toList(),
                call.stepCount(),
                call.waits().stream()
                        .map(it -> new DurableWait(it.name(), it.signal(), it.until(), it.received(), it.over()))
                        .toList(),
                published,
                owner,
                awaited.stream()
                        .map(it -> new DurableAwaited(it.kind(), it.name()))
                        .toList());
    }
}
