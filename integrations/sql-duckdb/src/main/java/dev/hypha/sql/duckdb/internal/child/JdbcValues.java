package dev.hypha.sql.duckdb.internal.child;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.duckdb.DuckDBStruct;
import org.jspecify.annotations.Nullable;

/// Converts between the objects of the JDBC driver and those that `SqlResult` describes.
final class JdbcValues {
    private JdbcValues() {}

    static @Nullable Object plain(@Nullable Object value) throws SQLException {
        return switch (value) {
            case null -> null;
            case String _,
                    Long _,
                    Double _,
                    Boolean _,
                    BigDecimal _,
                    BigInteger _,
                    LocalDate _,
                    LocalTime _,
                    LocalDateTime _,
                    UUID _,
                    byte[] _ -> value;
            case Float number -> Double.valueOf(number.toString());
            case Number number -> number.longValue();
            case OffsetDateTime time -> time.toInstant();
            case Timestamp time -> time.toLocalDateTime();
            case Blob blob -> blob.length() == 0 ? new byte[0] : blob.getBytes(1, (int) blob.length());
            case Array array -> {
                List<@Nullable Object> list = new ArrayList<>();
                for (Object each : (Object[]) array.getArray()) {
                    list.add(plain(each));
                }
                yield list;
            }
            case DuckDBStruct struct -> plain(struct.getMap());
            case Map<?, ?> map -> {
                Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
                for (Map.Entry<?, ?> each : map.entrySet()) {
                    copy.put(plain(each.getKey()), plain(each.getValue()));
                }
                yield copy;
            }
            default -> value.toString();
        };
    }

    static @Nullable Object parameter(@Nullable Object value, Connection connection) throws SQLException {
        return switch (value) {
            case null -> null;
            case Instant time -> time.atOffset(ZoneOffset.UTC);
            case LocalTime time -> time.toString();
            case List<?> list -> {
                @Nullable Object[] elements = new @Nullable Object[list.size()];
                for (int each = 0; each < elements.length; each++) {
                    elements[each] = parameter(list.get(each), connection);
                }
                yield connection.createArrayOf(typeOfElements(list), elements);
            }
            default -> value;
        };
    }

    private static String typeOfElements(List<?> list) {
        if (list.stream().anyMatch(Double.class::isInstance)) {
            return "DOUBLE";
        }
        return switch (list.stream()
                .filter(Objects::nonNull)
                .map(Object.class::cast)
                .findFirst()
                .orElse("")) {
            case Long _ -> "BIGINT";
            case Boolean _ -> "BOOLEAN";
            case Instant _ -> "TIMESTAMPTZ";
            case LocalDate _ -> "DATE";
            default -> "VARCHAR";
        };
    }
}
