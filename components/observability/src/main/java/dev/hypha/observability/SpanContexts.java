package dev.hypha.observability;

import dev.hypha.spi.TraceContext;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/// Converts the trace contexts of the runtime to those of OpenTelemetry, and back.
final class SpanContexts {
    private static final int DIGITS_OF_LONG = 16;
    private static final Pattern MEMBER = Pattern.compile("\\s*,\\s*");

    private SpanContexts() {}

    /// Returns empty for a span that belongs to no trace.
    static Optional<TraceContext> of(SpanContext span) {
        if (!span.isValid()) {
            return Optional.empty();
        }
        String trace = span.getTraceId();
        return Optional.of(new TraceContext(
                HexFormat.fromHexDigitsToLong(trace, 0, DIGITS_OF_LONG),
                HexFormat.fromHexDigitsToLong(trace, DIGITS_OF_LONG, 2 * DIGITS_OF_LONG),
                HexFormat.fromHexDigitsToLong(span.getSpanId()),
                span.getTraceFlags().asByte(),
                text(span.getTraceState())));
    }

    static TraceContext childOf(TraceContext parent) {
        long span = ThreadLocalRandom.current().nextLong() | 1;
        return new TraceContext(parent.traceIdHigh(), parent.traceIdLow(), span, parent.flags(), parent.state());
    }

    /// Members that do not fit are omitted, beginning with the last one, as the W3C Recommendation requires.
    private static String text(TraceState state) {
        if (state.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        state.forEach((key, value) -> {
            String member = key + "=" + value;
            if (text.length() + member.length() < TraceContext.STATE_LENGTH_MAX) {
                text.append(text.isEmpty() ? "" : ",").append(member);
            }
        });
        return text.toString();
    }

    static SpanContext of(TraceContext context) {
        return SpanContext.createFromRemoteParent(
                TraceId.fromLongs(context.traceIdHigh(), context.traceIdLow()),
                SpanId.fromLong(context.spanId()),
                TraceFlags.fromByte(context.flags()),
                state(context.state()));
    }

    /// Members that cannot be read are skipped.
    static TraceState state(String text) {
        if (text.isEmpty()) {
            return TraceState.getDefault();
        }
        var state = TraceState.builder();
        for (String member : MEMBER.splitAsStream(text).toList().reversed()) { // the last one added comes first
            int equals = member.indexOf('=');
            if (equals > 0) {
                state.put(member.substring(0, equals), member.substring(equals + 1));
            }
        }
        return state.build();
    }
}
