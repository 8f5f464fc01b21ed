package dev.hypha.durable;

import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import org.jspecify.annotations.Nullable;

/// Computes the occurrences of a [Cron]. The library only sees times without a zone, because it skips a day on which
/// the time does not exist.
final class CronTimes {
    private static final String EVERY = "@every ";

    private final CronFields times;
    private final ZoneRules rules;
    private final boolean everyHour;

    private CronTimes(String expression, ZoneId zone) {
        this.times = new CronFields(expression);
        this.rules = zone.getRules();
        this.everyHour = times.isEveryHour();
    }

    static void check(String expression) {
        try {
            var _ = next(expression, ZoneOffset.UTC, Instant.EPOCH);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "HYP-DUR-017 '" + expression + "' is no cron expression: " + e.getMessage()
                            + ". Give minute, hour, day of the month, month and day of the week, as in '30 2 * * *'",
                    e);
        }
    }

    static Instant next(String expression, ZoneId zone, Instant after) {
        if (!expression.regionMatches(true, 0, EVERY, 0, EVERY.length())) {
            return new CronTimes(expression, zone).next(after);
        }
        Duration interval = Durations.parse(expression.substring(EVERY.length()));
        if (!interval.isPositive() || interval.toNanosPart() != 0) {
            throw new IllegalArgumentException("an interval needs whole seconds");
        }
        return Instant.ofEpochSecond(
                (Math.floorDiv(after.getEpochSecond(), interval.toSeconds()) + 1) * interval.toSeconds());
    }

    private Instant next(Instant after) {
        Instant from = after.truncatedTo(ChronoUnit.SECONDS);
        ZoneOffset offset = rules.getOffset(from);
        @Nullable ZoneOffsetTransition change = rules.nextTransition(from);
        while (true) {
            LocalDateTime local = times.next(LocalDateTime.ofInstant(from, offset));
            Instant found = local.toInstant(offset);
            if (change != null && !found.isBefore(change.getInstant())) {
                if (change.isGap() && !everyHour && local.isBefore(change.getDateTimeAfter())) {
                    return change.getInstant();
                }
                from = change.getInstant().minusSeconds(1);
                offset = change.getOffsetAfter();
                change = rules.nextTransition(change.getInstant());
            } else if (everyHour || !isRepeated(local, offset)) {
                return found;
            } else {
                from = found;
            }
        }
    }

    private boolean isRepeated(LocalDateTime local, ZoneOffset offset) {
        @Nullable ZoneOffsetTransition change = rules.getTransition(local);
        return change != null && offset.equals(change.getOffsetAfter());
    }
}
