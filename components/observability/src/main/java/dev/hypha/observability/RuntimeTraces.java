package dev.hypha.observability;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.TraceSource;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.Optional;

/// Creates spans of calls by OpenTelemetry's API: one for each attempt, at the node that spawned the call, and one
/// for each execution, at the node that runs it. The execution's span is a child of the attempt's.
///
/// An attempt's span is a child of the span that is current where the call is spawned. While a function runs, the
/// span of its execution is current on its thread, so that the spans of calls that it spawns, and of its other work,
/// become children. A later attempt has the same parent and a link to the previous attempt. Whether a trace is
/// sampled is decided where it begins; the nodes that run calls follow that decision if their SDK's sampler is
/// parent-based.
///
/// Threads that a function forks have its span as the parent only if the application passes OpenTelemetry's context
/// on to them, as in any application. Baggage is not sent with calls.
public final class RuntimeTraces implements RuntimeListener, TraceSource {
    private final Tracer tracer;
    private final boolean followsParents;

    private RuntimeTraces(OpenTelemetry openTelemetry) {
        tracer = openTelemetry.getTracer(OpenTelemetryMetrics.SCOPE);
        followsParents = UnsampledExecution.suits(openTelemetry);
    }

    /// Creates a listener that reports spans to an application's OpenTelemetry.
    ///
    /// @param openTelemetry for example `GlobalOpenTelemetry.get()`
    /// @return a listener for the builder of a runtime
    public static RuntimeTraces of(OpenTelemetry openTelemetry) {
        return new RuntimeTraces(openTelemetry);
    }

    @Override
    public Optional<TraceContext> currentTrace() {
        return SpanContexts.of(Span.current().getSpanContext());
    }

    @Override
    public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
        Context current = Context.current();
        SpanContext parent = Span.fromContext(current).getSpanContext();
        // Where a trace begins, only the SDK can decide, because its sampler goes by the id that it draws.
        return followsParents && parent.isValid() && !parent.isSampled()
                ? new UnsampledCall(SpanContexts.of(parent).orElseThrow())
                : new TracedCall(tracer, node, call, current);
    }

    @Override
    public ExecutionListener callArrived(
            FunctionDescriptor<?, ?> function, TaskContext context, Optional<TraceContext> caller) {
        if (followsParents && caller.isPresent() && !caller.get().isSampled()) {
            return new UnsampledExecution(caller.get());
        }
        Context parent = caller.map(from -> Context.root().with(Span.wrap(SpanContexts.of(from))))
                .orElse(Context.root());
        Span span = tracer.spanBuilder(function.name())
                .setSpanKind(SpanKind.SERVER)
                .setParent(parent)
                .startSpan();
        if (span.isRecording()) {
            span.setAttribute(HyphaAttributes.FUNCTION, function.name());
            span.setAttribute(HyphaAttributes.NODE, context.node().name());
            span.setAttribute(SpanAttributes.PEER_NODE, context.caller().name());
            span.setAttribute(SpanAttributes.TASK, context.id().toString());
            span.setAttribute(SpanAttributes.ATTEMPT, context.attempt());
            context.name().ifPresent(name -> span.setAttribute(SpanAttributes.CALL_NAME, name));
        }
        return new TracedExecution(span, parent.with(span));
    }
}
