package dev.hypha.stream;

import dev.hypha.stream.internal.operator.Windowing;
import dev.hypha.stream.internal.plan.Plan;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;

/// A way to divide event time into windows. See also [Days].
///
/// @param <W> what names a window in results
public final class Windows<W> {
    private static final int PANES_MAX = 10_000;

    final DataType<W> type;
    final Windowing windowing;

    Windows(Class<W> type, Windowing windowing) {
        this.type = DataType.of(type);
        this.windowing = windowing;
    }

    /// Windows of one length that follow each other, counted from 1970 in UTC.
    public static Windows<Window> tumbling(Duration size) {
        return sliding(size, size);
    }

    /// Windows of one length that overlap: one begins after each `slide`.
    public static Windows<Window> sliding(Duration size, Duration slide) {
        long length = Plan.millis("the size of a window", size, 1);
        long step = Plan.millis("the slide of a window", slide, 1);
        long pane = BigInteger.valueOf(length).gcd(BigInteger.valueOf(step)).longValue();
        if (step > length || length / pane > PANES_MAX) {
            throw new StreamException(
                    StreamException.Kind.PROGRAM,
                    "windows of " + size + " cannot slide by " + slide
                            + "; choose a slide that divides the size into 1 to " + PANES_MAX + " parts");
        }
        return new Windows<>(Window.class, new Windowing.Fixed(length, step, pane));
    }

    /// A window for each burst of events of a key. It ends when the key has had no event for `gap`.
    public static Windows<Window> sessions(Duration gap) {
        return new Windows<>(Window.class, new Windowing.Sessions(Plan.millis("the gap of a session", gap, 1), false));
    }

    /// As [#sessions], but each event behind event time is late, even if it lies in an open session. A job may change
    /// between the two when it is resumed.
    public static Windows<Window> strictSessions(Duration gap) {
        return new Windows<>(Window.class, new Windowing.Sessions(Plan.millis("the gap of a session", gap, 1), true));
    }

    /// The weeks of a zone, named by their Monday.
    public static Windows<LocalDate> weeks(ZoneId zone) {
        return new Windows<>(LocalDate.class, new Windowing.Calendar(ChronoUnit.WEEKS, zone));
    }

    /// The months of a zone.
    public static Windows<YearMonth> months(ZoneId zone) {
        return new Windows<>(YearMonth.class, new Windowing.Calendar(ChronoUnit.MONTHS, zone));
    }
}
