package dev.hypha.stream;

import dev.hypha.stream.internal.operator.Windowing;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;

/// Windows from midnight to midnight.
public final class Days {
    private Days() {}

    /// The days of a zone, which have 23 or 25 hours when its clocks change.
    public static Windows<LocalDate> in(ZoneId zone) {
        return new Windows<>(LocalDate.class, new Windowing.Calendar(ChronoUnit.DAYS, zone));
    }
}
