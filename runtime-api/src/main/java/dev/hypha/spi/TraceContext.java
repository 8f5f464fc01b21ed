package dev.hypha.spi;

import java.util.HexFormat;
import java.util.Optional;

/// The position of a call in a trace: the content of the headers `traceparent` and `tracestate` of W3C Trace Context
/// (Recommendation of 2021-11-23).
///
/// @param traceIdHigh the first 8 bytes of the trace's id
/// @param traceIdLow the last 8 bytes; not 0 if the first ones are
/// @param spanId the span of the caller; not 0
/// @param flags bit 0: the caller may have recorded its span (`sampled`); the others are reserved
/// @param state additional data of tracing systems, in their syntax, at most [#STATE_LENGTH_MAX] characters; usually
///     empty
public record TraceContext(long traceIdHigh, long traceIdLow, long spanId, byte flags, String state) {
    /// The longest state, in characters: the length that the Recommendation requires at least to be passed on.
    public static final int STATE_LENGTH_MAX = 512;

    private static final int SAMPLED = 1;
    private static final int ID_DIGITS = 16;
    private static final int HEXADECIMAL = 16;
    private static final int TRACE_AT = 3;
    private static final int SPAN_AT = 36;
    private static final int FLAGS_AT = 53;
    private static final int LENGTH = 55;

    /// Rejects values that the Recommendation defines as invalid.
    public TraceContext {
        if ((traceIdHigh == 0 && traceIdLow == 0) || spanId == 0) {
            throw new IllegalArgumentException("the ids of a trace and of a span must not be 0");
        }
        if (state.length() > STATE_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "a trace state has at most " + STATE_LENGTH_MAX + " characters, this one has " + state.length());
        }
    }

    /// Reads the value of a `traceparent` header.
    ///
    /// @param traceparent such as `00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01`
    /// @return the context, with an empty state; empty if it cannot be parsed, so that a new trace is started
    public static Optional<TraceContext> parse(String traceparent) {
        if (traceparent.length() != LENGTH || !traceparent.startsWith("00-")) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TraceContext(
                    digits(traceparent, TRACE_AT, ID_DIGITS),
                    digits(traceparent, TRACE_AT + ID_DIGITS, ID_DIGITS),
                    digits(traceparent, SPAN_AT, ID_DIGITS),
                    (byte) digits(traceparent, FLAGS_AT, 2),
                    ""));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the Recommendation requires it to be ignored
        }
    }

    private static long digits(String text, int from, int count) {
        return Long.parseUnsignedLong(text, from, from + count, HEXADECIMAL);
    }

    /// Whether the caller may have recorded its span.
    ///
    /// @return flag bit 0
    public boolean isSampled() {
        return (flags & SAMPLED) != 0;
    }

    /// The id of the trace as text.
    ///
    /// @return 32 hexadecimal digits
    public String traceId() {
        return HexFormat.of().toHexDigits(traceIdHigh) + HexFormat.of().toHexDigits(traceIdLow);
    }

    /// The value of a `traceparent` header.
    @Override
    public String toString() {
        return "00-%s-%016x-%02x".formatted(traceId(), spanId, flags);
    }
}
