package dev.hypha.durable;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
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
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

    private final ExecutionTime times;
    private final ZoneRules rules;
    private final boolean everyHour;

    CronTimes(String expression, ZoneId zone) {
        this.times = ExecutionTime.forCron(PARSER.parse(expression));
        this.rules = zone.getRules();
        this.everyHour = expression.split(" ", -1)[1].equals("*");
    }

    static void check(String expression) {
        try {
            var _ = new CronTimes(expression, ZoneOffset.UTC).next(Instant.EPOCH);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "HYP-DUR-017 '" + expression + "' is no cron expression: " + e.getMessage()
                            + ". Give minute, hour, day of the month, month and day of the week, as in '30 2 * * *'",
                    e);
        }
    }

    Instant next(Instant after) {
        Instant from = after.truncatedTo(ChronoUnit.SECONDS);
        ZoneOffset offset = rules.getOffset(from);
        @Nullable ZoneOffsetTransition change = rules.nextTransition(from);
        while (true) {
            LocalDateTime local = nextLocal(LocalDateTime.ofInstant(from, offset));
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

    private LocalDateTime nextLocal(LocalDateTime after) {
        return times.nextExecution(after.atZone(ZoneOffset.UTC))
                .orElseThrow(() -> new IllegalArgumentException("it names no day that exists"))
                .toLocalDateTime();
    }
}
