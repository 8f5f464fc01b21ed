package dev.hypha.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes the values of results as the command and the REST API do.
public final class SqlValues {
    private static final int EXACT_BITS = 53;
    private static final int EXACT_DIGITS = 15;

    private SqlValues() {}

    /// Returns a value as JSON. A number that a `double` would change becomes a text, because JavaScript and many
    /// other readers would round it. Times are in ISO 8601, and bytes in Base64.
    ///
    /// @param value of a row
    public static JsonNode json(@Nullable Object value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (value) {
            case null -> nodes.nullNode();
            case Boolean flag -> nodes.booleanNode(flag);
            case Long number when isExact(BigInteger.valueOf(number)) -> nodes.numberNode(number);
            case BigInteger number when isExact(number) -> nodes.numberNode(number);
            case BigDecimal number
            when number.stripTrailingZeros().precision() <= EXACT_DIGITS -> DecimalNode.valueOf(number);
            case Double number when Double.isFinite(number) -> nodes.numberNode(number);
            case List<?> list ->
                nodes.arrayNode().addAll(list.stream().map(SqlValues::json).toList());
            case Map<?, ?> map -> {
                ObjectNode object = nodes.objectNode();
                map.forEach((key, each) -> object.set(text(key), json(each)));
                yield object;
            }
            default -> nodes.textNode(text(value));
        };
    }

    private static boolean isExact(BigInteger number) {
        return number.abs().bitLength() <= EXACT_BITS;
    }

    /// Returns a value as a text. Lists and maps are in JSON.
    ///
    /// @param value of a row
    /// @return `NULL` for null
    public static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "NULL";
            case BigDecimal number -> number.toPlainString();
            case Double number
            when Math.abs(number) >= 1e7 && Math.abs(number) < 1e15 ->
                BigDecimal.valueOf(number).toPlainString();
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            case LocalDateTime time -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
            case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
            case List<?> _, Map<?, ?> _ -> json(value).toString();
            default -> value.toString();
        };
    }
}
