package dev.hypha.durable.internal.data;

import dev.hypha.durable.Start;
import java.util.OptionalLong;

/// The times of a [Start], in milliseconds.
///
/// @param at since 1970; it replaces the delay
/// @param longestWait after the time at which the call is due
public record Timing(long delay, OptionalLong at, OptionalLong longestWait) {
    /// Cuts what a client may have sent.
    public Timing {
        delay = Math.clamp(delay, 0, Millis.MAX);
        at = cut(at);
        longestWait = cut(longestWait);
    }

    private static OptionalLong cut(OptionalLong millis) {
        return millis.isEmpty() ? millis : OptionalLong.of(Math.clamp(millis.getAsLong(), 0, Millis.MAX));
    }

    public static Timing of(Start start) {
        return new Timing(
                Millis.of(start.delay()),
                start.time().map(time -> OptionalLong.of(Millis.of(time))).orElse(OptionalLong.empty()),
                start.longestWait()
                        .map(wait -> OptionalLong.of(Millis.of(wait)))
                        .orElse(OptionalLong.empty()));
    }
}
