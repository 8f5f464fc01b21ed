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
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An execution whose span the sampler would drop. Its function still sees the trace, for its log and its own calls,
/// but the texts of the ids are only made if it asks for them.
final class UnsampledExecution implements ExecutionListener {
    /// OpenTelemetry's API does not show the sampler, but the text of its SDK does.
    private static final Pattern FOLLOWS_CALLERS = Pattern.compile(
            ", sampler=ParentBased\\{root:\\w+(\\{[^{}]*})?,remoteParentSampled:\\w+,remoteParentNotSampled:AlwaysOffSampler,");

    private final Ids ids;
    private @Nullable Scope scope;

    UnsampledExecution(TraceContext caller) {
        ids = new Ids(caller, ThreadLocalRandom.current().nextLong() | 1);
    }

    /// Whether it is certain that no execution is recorded if its caller's span was not.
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
        return SpanContexts.of(ids);
    }

    private record Ids(TraceContext caller, long span) implements SpanContext {
        @Override
        public String getTraceId() {
            return TraceId.fromLongs(caller.traceIdHigh(), caller.traceIdLow());
        }

        @Override
        public String getSpanId() {
            return SpanId.fromLong(span);
        }

        @Override
        public TraceFlags getTraceFlags() {
            return TraceFlags.fromByte(caller.flags());
        }

        @Override
        public TraceState getTraceState() {
            return SpanContexts.state(caller.state());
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
