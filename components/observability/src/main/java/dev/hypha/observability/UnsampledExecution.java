package dev.hypha.observability;

import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.TraceContext;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An execution whose span the sampler would drop. Its function still sees the trace, for its log and its own calls,
/// but the texts of the ids are only made if it asks for them.
final class UnsampledExecution implements ExecutionListener {
    /// OpenTelemetry's API does not show the sampler, but the text of its SDK does.
    private static final Pattern FOLLOWS_CALLERS = Pattern.compile(
            ", sampler=ParentBased\\{root:\\w+(\\{[^{}]*})?,remoteParentSampled:\\w+,remoteParentNotSampled:AlwaysOffSampler,"
                    + "localParentSampled:\\w+,localParentNotSampled:AlwaysOffSampler}");

    private final Ids ids;
    private @Nullable Scope scope;

    UnsampledExecution(TraceContext caller) {
        ids = new Ids(SpanContexts.childOf(caller));
    }

    /// Whether it is certain that no span is recorded if its parent was not.
    static boolean suits(OpenTelemetry openTelemetry) {
        return FOLLOWS_CALLERS.matcher(openTelemetry.toString()).find();
    }

    @Override
    public boolean isTimed() {
        return false;
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // left() closes it, on this thread
    public void started(long queueNanos) {
        scope = Context.root().with(Span.wrap(ids)).makeCurrent();
    }

    @Override
    public void left() {
        if (scope != null) {
            scope.close();
        }
    }

    @Override
    public Optional<TraceContext> traceContext() {
        return Optional.of(ids.trace);
    }

    private record Ids(TraceContext trace) implements SpanContext {
        @Override
        public String getTraceId() {
            return TraceId.fromLongs(trace.traceIdHigh(), trace.traceIdLow());
        }

        @Override
        public String getSpanId() {
            return SpanId.fromLong(trace.spanId());
        }

        @Override
        public TraceFlags getTraceFlags() {
            return TraceFlags.fromByte(trace.flags());
        }

        @Override
        public TraceState getTraceState() {
            return SpanContexts.state(trace.state());
        }

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public boolean isRemote() {
            return false;
        }
    }
}
