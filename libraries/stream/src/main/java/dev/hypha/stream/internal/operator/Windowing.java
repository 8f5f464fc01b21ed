package dev.hypha.stream.internal.operator;

import dev.hypha.stream.Window;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/// The arithmetic of windows.
public sealed interface Windowing {
    /// Describes the windows in checkpoints.
    String text();

    /// Windows that end after a gap between events.
    ///
    /// @param isStrict whether an event behind event time is late even within an open session
    record Sessions(long gap, boolean isStrict) implements Windowing {
        @Override
        public String text() {
            return "sessions with a gap of " + Duration.ofMillis(gap);
        }
    }

    /// Windows that are the same for all keys. They consist of panes, which do not overlap, so each event is added
    /// once.
    sealed interface Grid extends Windowing {
        long paneStart(long time);

        long paneEnd(long paneStart);

        /// The first end of a window after a time.
        long endAfter(long time);

        /// The start of the window with an end.
        long start(long end);

        /// What names that window in results.
        Object label(long end);
    }

    /// Tumbling and sliding windows.
    record Fixed(long size, long slide, long pane) implements Grid {
        @Override
        public long paneStart(long time) {
            return time - Math.floorMod(time, pane);
        }

        @Override
        public long paneEnd(long paneStart) {
            return paneStart + pane;
        }

        @Override
        public long endAfter(long time) {
            return time - Math.floorMod(time - size, slide) + slide;
        }

        @Override
        public long start(long end) {
            return end - size;
        }

        @Override
        public Object label(long end) {
            return Window.of(start(end), end);
        }

        @Override
        public String text() {
            return Duration.ofMillis(size) + " every " + Duration.ofMillis(slide);
        }
    }

    /// Days, weeks or months of a zone.
    record Calendar(ChronoUnit unit, ZoneId zone) implements Grid {
        private LocalDate firstDay(long time) {
            LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
            if (midnight(day.plusDays(1)) <= time) { // clocks were set back across midnight
                day = day.plusDays(1);
            }
            return switch (unit) {
                case WEEKS -> day.with(DayOfWeek.MONDAY);
                case MONTHS -> day.withDayOfMonth(1);
                default -> day;
            };
        }

        private long midnight(LocalDate day) {
            return day.atStartOfDay(zone).toInstant().toEpochMilli();
        }

        @Override
        public long paneStart(long time) {
            return midnight(firstDay(time));
        }

        @Override
        public long paneEnd(long paneStart) {
            return endAfter(paneStart);
        }

        @Override
        public long endAfter(long time) {
            return midnight(firstDay(time).plus(1, unit));
        }

        @Override
        public long start(long end) {
            return paneStart(end - 1);
        }

        @Override
        public Object label(long end) {
            return unit == ChronoUnit.MONTHS ? YearMonth.from(firstDay(end - 1)) : firstDay(end - 1);
        }

        @Override
        public String text() {
            return unit.name().toLowerCase(Locale.ROOT) + " in " + zone;
        }
    }
}
