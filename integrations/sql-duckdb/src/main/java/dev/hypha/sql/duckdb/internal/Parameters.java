package dev.hypha.sql.duckdb.internal;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.sql.SqlException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts the parameters of a query to values that can travel.
final class Parameters {
    private Parameters() {}

    static List<@Nullable Object> of(Collection<? extends @Nullable Object> given) {
        List<@Nullable Object> values = new ArrayList<>();
        given.forEach(each -> values.add(plain(each)));
        return values;
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case String _,
                    Long _,
                    Double _,
                    Boolean _,
                    BigDecimal _,
                    BigInteger _,
                    byte[] _,
                    Instant _,
                    LocalDate _,
                    LocalDateTime _,
                    LocalTime _,
                    UUID _ -> value;
            case Integer _, Short _, Byte _ -> ((Number) value).longValue();
            case Float number -> Double.valueOf(number.toString());
            case Enum<?> constant -> constant.name();
            case NodeId _, TaskId _, CharSequence _ -> value.toString();
            case OffsetDateTime time -> time.toInstant();
            case ZonedDateTime time -> time.toInstant();
            case Duration time -> time.toMillis() / 1e3;
            case Optional<?> optional -> plain(optional.orElse(null));
            case Collection<?> values -> of(values);
            default ->
                throw SqlException.Kind.WRONG.because(
                        "a parameter cannot be a " + value.getClass().getName()
                                + "; pass a text, a number, a boolean, a time, or a list of these");
        };
    }
}
