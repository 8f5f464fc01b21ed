package dev.hypha.alerts.replay;

import dev.hypha.text.internal.WrittenTime;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Reads a column of times. What one cell does not show, such as the order of day and month, follows from all.
final class TimeColumn {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,19}([.,]\\d{1,20})?([eE]\\+?\\d{1,2})?");

    private static final LocalDateTime DAY_ZERO_OF_SPREADSHEETS =
            LocalDate.of(1899, 12, 30).atStartOfDay();
    private static final String FORMS = "is no time; write it like 2026-03-01 14:30:00, or as seconds since 1970";

    private final Column column;
    private final ReadOptions options;
    private final Consumer<String> notes;

    private TimeColumn(Column column, ReadOptions options, Consumer<String> notes) {
        this.column = column;
        this.options = options;
        this.notes = notes;
    }

    static List<Instant> read(Column column, ReadOptions options, Consumer<String> notes) {
        TimeColumn reader = new TimeColumn(column, options, notes);
        String example = column.example();
        return isNumber(example) && !WrittenTime.isDigitsOfDate(example) ? reader.counted() : reader.written();
    }

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    /// Numbers, whose unit follows from their size.
    private List<Instant> counted() {
        for (int row = 0; row < column.cells().size(); row++) {
            String cell = column.cells().get(row);
            if (!isNumber(cell) || Double.parseDouble(cell.replace(',', '.')) > 1e19) {
                throw column.refuse(row, "is no time like the '" + column.example() + "' above it");
            }
        }
        List<BigDecimal> numbers = Cells.computed(
                column.cells().size(),
                row -> new BigDecimal(column.cells().get(row).replace(',', '.')));
        double least = Collections.min(numbers).doubleValue();
        double most = Collections.max(numbers).doubleValue();
        if (least >= 25_000 && most < 70_000) {
            notes.accept("the times are read as the days that spreadsheets count");
            return numbers.stream()
                    .map(days -> DAY_ZERO_OF_SPREADSHEETS
                            .plusSeconds(Math.round(days.doubleValue() * 86_400))
                            .atZone(options.zone())
                            .toInstant())
                    .toList();
        }
        if (most < 1e8) {
            notes.accept("the times are small numbers, and are read as seconds");
        } else if (most > 100 * least) {
            throw column.refuse(
                    numbers.indexOf(Collections.min(numbers)),
                    "is far smaller than other times; give all the same unit");
        }
        int digits = most < 1e11 ? 0 : most < 1e14 ? 3 : most < 1e17 ? 6 : 9;
        return numbers.stream()
                .map(it -> it.movePointLeft(digits))
                .map(seconds -> Instant.ofEpochSecond(
                        seconds.longValue(),
                        seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue()))
                .toList();
    }

    private List<Instant> written() {
        List<WrittenTime> times = new ArrayList<>();
        String above = "";
        for (String cell : column.cells()) {
            // The rows of many series share each time.
            times.add(
                    !times.isEmpty() && cell.equals(above)
                            ? times.getLast()
                            : WrittenTime.parse(cell).orElseThrow(() -> column.refuse(times.size(), FORMS)));
            above = cell;
        }
        boolean dayFirst = options.dayFirst().orElseGet(() -> isDayFirst(times));
        return resolve(times, dayFirst);
    }

    private boolean isDayFirst(List<WrittenTime> times) {
        Optional<WrittenTime> clear = times.stream()
                .filter(it -> it.isOrderOpen() && Math.max(it.first(), it.second()) > 12)
                .findFirst();
        if (clear.isPresent() || times.stream().noneMatch(it -> it.isOrderOpen() && it.first() != it.second())) {
            return clear.filter(it -> it.first() > 12).isPresent();
        }
        // In the wrong order, each midnight is a jump of a month.
        boolean dayFirst = span(resolve(times, true)).compareTo(span(resolve(times, false))) < 0;
        notes.accept("dates such as '" + column.example() + "' are read with the " + (dayFirst ? "day" : "month")
                + " first; --date-order changes that");
        return dayFirst;
    }

    private static Duration span(List<Instant> times) {
        return Duration.between(Collections.min(times), Collections.max(times));
    }

    private List<Instant> resolve(List<WrittenTime> times, boolean dayFirst) {
        List<Instant> instants = new ArrayList<>();
        for (WrittenTime each : times) {
            ZonedDateTime time = each.resolve(dayFirst, options.zone())
                    .orElseThrow(() -> column.refuse(
                            instants.size(),
                            "is no day of the calendar"
                                    + (each.isOrderOpen()
                                            ? ", with the " + (dayFirst ? "day" : "month") + " first; see --date-order"
                                            : "")));
            // When summer time ends, an hour comes twice.
            boolean isSecondPass = !instants.isEmpty() && !time.toInstant().isAfter(instants.getLast());
            instants.add((isSecondPass ? time.withLaterOffsetAtOverlap() : time).toInstant());
        }
        return instants;
    }
}
