package dev.hypha.stream.internal.files;

import dev.hypha.stream.DataType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Finds the day of a result by the name of one of its fields.
public final class DayField {
    private static final Set<Class<?>> WITH_OFFSET = Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class);
    private static final Set<Class<?>> LOCAL = Set.of(LocalDate.class, LocalDateTime.class);

    private DayField() {}

    /// Returns what gives the day of a result.
    ///
    /// @param name as in the header of CSV, such as `window.start`
    /// @throws IllegalArgumentException if the results have no such time
    public static Function<Object, LocalDate> of(DataType<?> type, String name, ZoneId zone) {
        List<CsvEncoder.Cell> times = CsvEncoder.cells(type).stream()
                .filter(each -> WITH_OFFSET.contains(each.type().getRawClass())
                        || LOCAL.contains(each.type().getRawClass()))
                .toList();
        CsvEncoder.Cell field = times.stream()
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException("by-day must name a date or a time of the results, one of "
                                + times.stream().map(CsvEncoder.Cell::name).toList() + ", was '" + name + "'"));
        return result -> {
            TemporalAccessor time = (TemporalAccessor) field.value()
                    .apply(result)
                    .orElseThrow(() -> new IllegalArgumentException("a result has no " + name
                            + ", so it belongs to no day; name another field in by-day, and resume the job"));
            return LOCAL.contains(time.getClass())
                    ? LocalDate.from(time)
                    : LocalDate.ofInstant(Instant.from(time), zone);
        };
    }
}
