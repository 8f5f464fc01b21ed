package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// What a waiting parent must run again for. Any one of the conditions is enough.
///
/// The column `waiting` has the reason for people, and this as JSON in a second line.
///
/// @param until a time of the store's clock
/// @param signals names of signals
/// @param topics names under which messages are sent
/// @param calls numbers of calls, one of which must end
/// @param blocked whether the code does not fit what is stored, so that any signal or new worker may help
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Wake(
        int format,
        long until,
        List<String> signals,
        List<String> topics,
        List<Long> calls,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean blocked) {
    private static final int FORMAT = 1;
    private static final String UNTIL = " until ";

    public Wake {
        signals = Objects.requireNonNullElse(signals, List.of());
        topics = Objects.requireNonNullElse(topics, List.of());
        calls = Objects.requireNonNullElse(calls, List.of());
    }

    public static Wake of(long until, List<String> signals, List<String> topics, List<Long> calls) {
        return new Wake(FORMAT, until, signals, topics, calls, false);
    }

    public static Wake at(long until) {
        return of(until, List.of(), List.of(), List.of());
    }

    public static Wake blockedUntil(long until) {
        return new Wake(FORMAT, until, List.of(), List.of(), List.of(), true);
    }

    public Wake atTheLatest(long time) {
        return new Wake(format, Math.min(until, time), signals, topics, calls, blocked);
    }

    /// The column `waiting`.
    ///
    /// @param reason continues "it", such as `sleeps in 'cooling-off'`
    public String write(String reason) {
        return oneLine(reason) + "\n" + Json.write(this);
    }

    private static String oneLine(String reason) {
        return reason.replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    }

    /// Adds the end of a wait to its reason.
    public static String withEnd(String reason, long expires) {
        return reason + UNTIL + Instant.ofEpochMilli(expires);
    }

    /// Whether a column has a reason, with any end. A cancelled parent finds its wait by this, so the reasons are part
    /// of the format.
    public static boolean hasReason(String waiting, String reason) {
        return (reasonIn(waiting) + UNTIL).startsWith(oneLine(reason) + UNTIL);
    }

    /// Whether two columns name the same wait, whenever it ends.
    public static boolean hasSameReason(String waiting, String other) {
        String reason = reasonIn(other);
        int until = reason.lastIndexOf(UNTIL);
        return hasReason(waiting, until < 0 ? reason : reason.substring(0, until));
    }

    /// Without conditions that this release can read, the call must run at once to find out.
    public static Wake read(String waiting) {
        int line = waiting.indexOf('\n');
        try {
            Wake read = line < 0 ? at(0) : Json.read(waiting.substring(line + 1), Wake.class);
            return read.format == FORMAT ? read : at(0);
        } catch (IllegalArgumentException e) {
            return at(0);
        }
    }

    public static String reasonIn(String waiting) {
        return waiting.lines().findFirst().orElse("");
    }
}
