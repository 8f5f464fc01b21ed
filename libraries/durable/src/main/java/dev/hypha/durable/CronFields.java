package dev.hypha.durable;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.hypha.spi.internal.OnceLog;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads the fields of a [Cron], and computes its local times.
///
/// What the library's parser for Unix accepts keeps that meaning, as schedules are stored with it. Everything else
/// goes to its parser for Spring, in a form without ranges, and with the two fields of days apart.
final class CronFields {
    private static final CronParser UNIX = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private static final CronParser SPRING =
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));
    private static final OnceLog WARNINGS = new OnceLog(Cron.class);
    private static final Map<String, String> NAMED = Map.of(
            "@YEARLY",
            "0 0 1 1 *",
            "@ANNUALLY",
            "0 0 1 1 *",
            "@MONTHLY",
            "0 0 1 * *",
            "@WEEKLY",
            "0 0 * * 0",
            "@DAILY",
            "0 0 * * *",
            "@MIDNIGHT",
            "0 0 * * *",
            "@HOURLY",
            "0 * * * *");
    private static final List<String> DAYS = List.of("MON TUE WED THU FRI SAT SUN".split(" ", -1));
    private static final List<String> MONTHS =
            List.of("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" ", -1));
    private static final Pattern RANGE = Pattern.compile("(?:[*?]|(\\d+)(?:-(\\d+))?)(?:/0*([1-9]\\d{0,5}))?");

    /// Dates and days of the week meet again after 40 years at the latest.
    private static final int SEARCH_YEARS = 41;

    /// A time must match one of each list.
    private final List<List<ExecutionTime>> conditions;

    private final boolean everyHour;

    CronFields(String given) {
        String upper = given.toUpperCase(Locale.ROOT);
        String expression = NAMED.getOrDefault(upper, upper);
        boolean isUnix = expression.split(" ", -1).length == 5;
        String[] fields = (isUnix ? "0 " + expression : expression).split(" ", -1);
        if (fields.length != 6) {
            throw new IllegalArgumentException("it needs five or six fields, or a name such as @daily");
        }
        boolean eitherDay = isUnix && !fields[3].matches("[*?]") && !fields[5].matches("[*?]");
        everyHour = fields[2].equals("*");
        conditions = asUnix(expression).orElseGet(() -> asSpring(fields, isUnix, eitherDay));
        if (eitherDay && (fields[3].startsWith("*/") || fields[5].startsWith("*/"))) {
            WARNINGS.warn(
                    given,
                    "HYP-DUR-017 '" + given
                            + "' runs when either field of days matches, but Vixie's cron needs both if one begins with '*'. For both, use six fields, and name the days");
        }
    }

    private static Optional<List<List<ExecutionTime>>> asUnix(String expression) {
        try {
            return Optional.of(List.of(List.of(ExecutionTime.forCron(UNIX.parse(expression)))));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static List<List<ExecutionTime>> asSpring(String[] fields, boolean isUnix, boolean eitherDay) {
        String time = values(fields[0], 0, 59) + " " + values(fields[1], 0, 59) + " " + values(fields[2], 0, 23) + " ";
        String months = " " + values(numbered(fields[4], MONTHS), 1, 12) + " ";
        String week =
                numbered(fields[5], DAYS).replaceAll("\\b7-(?!7)", "0-").replaceAll("[*?]", isUnix ? "0-6" : "1-7");
        List<ExecutionTime> dates = parts(fields[3])
                .map(each -> parse(time + values(each, 1, 31) + months + "?"))
                .toList();
        List<ExecutionTime> days = parts(week)
                .map(each -> parse(time + "?" + months + values(each, 0, 7).replace('0', '7')))
                .toList();
        return eitherDay ? List.of(Stream.concat(dates.stream(), days.stream()).toList()) : List.of(dates, days);
    }

    private static ExecutionTime parse(String expression) {
        return ExecutionTime.forCron(SPRING.parse(expression));
    }

    private static Stream<String> parts(String field) {
        return Stream.of(field.split(",", -1));
    }

    private static String numbered(String field, List<String> names) {
        return Pattern.compile(String.join("|", names))
                .matcher(field)
                .replaceAll(name -> String.valueOf(names.indexOf(name.group()) + 1));
    }

    /// Writes ranges and steps as lists, and leaves `L`, `W` and `#` to the library.
    private static String values(String field, int min, int max) {
        return parts(field)
                .flatMap(part -> {
                    Matcher range = RANGE.matcher(part);
                    if (!range.matches()) {
                        return Stream.of(part);
                    }
                    int from = range.group(1) == null ? min : Integer.parseInt(range.group(1));
                    int to = range.group(2) != null
                            ? Integer.parseInt(range.group(2))
                            : part.matches("\\d+") ? from : max;
                    int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
                    if (from < min || from > to || to > max) {
                        throw new IllegalArgumentException(
                                "'" + part + "' is no rising range within " + min + " and " + max);
                    }
                    return IntStream.iterate(from, each -> each <= to, each -> each + step)
                            .mapToObj(String::valueOf);
                })
                .collect(Collectors.joining(","));
    }

    boolean isEveryHour() {
        return everyHour;
    }

    LocalDateTime next(LocalDateTime after) {
        for (LocalDateTime from = after; from.getYear() - after.getYear() <= SEARCH_YEARS; ) {
            TreeSet<LocalDateTime> found = new TreeSet<>();
            for (List<ExecutionTime> each : conditions) {
                found.add(first(each, from));
            }
            if (found.size() == 1) {
                return found.first();
            }
            from = found.last().minusSeconds(1);
        }
        throw noDay();
    }

    private static LocalDateTime first(List<ExecutionTime> any, LocalDateTime after) {
        return any.stream()
                .flatMap(each -> each.nextExecution(after.atZone(ZoneOffset.UTC)).stream())
                .map(ZonedDateTime::toLocalDateTime)
                .min(Comparator.naturalOrder())
                .orElseThrow(CronFields::noDay);
    }

    private static IllegalArgumentException noDay() {
        return new IllegalArgumentException("it names no day that exists");
    }
}
