package dev.hypha.stream.internal.files.values;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/// Reads local dates and times as Jackson 2 writes them by default, such as `[2026,3,1]`.
final class TimeArrays {
    private static final Set<Class<?>> TYPES =
            Set.of(YearMonth.class, LocalDate.class, LocalTime.class, LocalDateTime.class);
    private static final int DATE_PARTS = 3;

    private TimeArrays() {}

    static boolean covers(Class<?> type) {
        return TYPES.contains(type);
    }

    /// Empty if the array is no value of the type.
    static Optional<Object> read(Class<?> type, JsonNode array) {
        int[] parts = new int[array.size()];
        for (int i = 0; i < parts.length; i++) {
            if (!array.get(i).isInt()) {
                return Optional.empty();
            }
            parts[i] = array.get(i).intValue();
        }
        try {
            if (type == YearMonth.class) {
                return parts.length == 2 ? Optional.of(YearMonth.of(parts[0], parts[1])) : Optional.empty();
            } else if (type == LocalDate.class) {
                return parts.length == DATE_PARTS ? Optional.of(date(parts)) : Optional.empty();
            } else if (type == LocalTime.class) {
                return time(parts, 0).map(time -> time);
            }
            return time(parts, DATE_PARTS).map(time -> date(parts).atTime(time));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static LocalDate date(int[] parts) {
        return LocalDate.of(parts[0], parts[1], parts[2]);
    }

    /// Seconds and nanoseconds are left out if they are zero.
    private static Optional<LocalTime> time(int[] parts, int from) {
        if (parts.length < from + 2 || parts.length > from + 4) {
            return Optional.empty();
        }
        int[] all = Arrays.copyOfRange(parts, from, from + 4);
        return Optional.of(LocalTime.of(all[0], all[1], all[2], all[3]));
    }
}
