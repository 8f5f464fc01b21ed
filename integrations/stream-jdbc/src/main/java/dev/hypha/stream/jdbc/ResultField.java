package dev.hypha.stream.jdbc;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hypha.spi.internal.JacksonCaches;
import dev.hypha.stream.DataType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A field of a result, at any depth.
///
/// @param path such as `window.start`; `value` for a result that is not a record
/// @param pointer its place in the result's JSON
/// @param type its type, without an `Optional` around it
record ResultField(String path, JsonPointer pointer, JavaType type) {
    /// Keeps all digits of numbers.
    static final JsonMapper JSON = JacksonCaches.cleared(JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build());

    ResultField {
        type = type.hasRawClass(Optional.class) ? type.containedTypeOrUnknown(0) : type;
    }

    /// The outermost fields.
    static List<ResultField> of(DataType<?> result) {
        ResultField whole = new ResultField("value", JsonPointer.empty(), JSON.constructType(result.type()));
        return whole.parts().isEmpty() ? List.of(whole) : whole.parts();
    }

    static ResultField named(DataType<?> result, String path) {
        List<ResultField> all =
                of(result).stream().flatMap(ResultField::withParts).toList();
        return Names.find(all, ResultField::path, path)
                .orElseThrow(() -> new IllegalArgumentException("the results have no field '" + path + "'; use one of "
                        + all.stream().map(ResultField::path).toList()));
    }

    private Stream<ResultField> withParts() {
        return Stream.concat(Stream.of(this), parts().stream().flatMap(ResultField::withParts));
    }

    /// The fields of a record, as its JSON has them.
    List<ResultField> parts() {
        if (!type.isRecordType()) {
            return List.of();
        }
        var description = JSON.getSerializationConfig().introspect(type);
        if (description.findJsonValueAccessor() != null) {
            return List.of();
        }
        return description.findProperties().stream()
                .filter(BeanPropertyDefinition::hasConstructorParameter)
                .map(part -> new ResultField(
                        (pointer.matches() ? "" : path + ".") + part.getName(),
                        pointer.appendProperty(part.getName()),
                        part.getPrimaryType()))
                .toList();
    }

    /// The value in a result, in a form that PostgreSQL reads as a column's type.
    JsonNode value(JsonNode result, Table.Column column) {
        return converted(result.at(pointer), type, column);
    }

    private static JsonNode converted(JsonNode value, JavaType type, Table.Column column) {
        if (value.isMissingNode() || value.isNull()) {
            return NullNode.getInstance();
        } else if (type.hasRawClass(Optional.class)) {
            return converted(value, type.containedTypeOrUnknown(0), column);
        } else if (type.isCollectionLikeType()
                && value.isArray()
                && column.type().endsWith("[]")) {
            ArrayNode elements = JSON.createArrayNode();
            value.forEach(each -> elements.add(converted(each, type.getContentType(), column)));
            return elements;
        }
        return switch (column.family()) {
            case "bytea" ->
                type.hasRawClass(byte[].class)
                        ? TextNode.valueOf("\\x"
                                + HexFormat.of().formatHex(Base64.getDecoder().decode(value.asText())))
                        : value;
            case "date", "timestamp", "time" -> moment(value, type);
            case "numeric", "double", "real", "bigint", "integer", "smallint", "interval" ->
                type.hasRawClass(Duration.class) ? seconds(value, column) : value;
            default -> value;
        };
    }

    private static JsonNode moment(JsonNode value, JavaType type) {
        if (type.hasRawClass(YearMonth.class)) {
            return TextNode.valueOf(value.asText() + "-01");
        }
        return type.hasRawClass(ZonedDateTime.class) && value.isTextual()
                ? TextNode.valueOf(value.asText().replaceFirst("\\[.*", "")) // the offset says as much as the region
                : value;
    }

    private static JsonNode seconds(JsonNode value, Table.Column column) {
        if (value.isNumber()) {
            return TextNode.valueOf(value.decimalValue().toPlainString()); // an interval takes no exponent
        } else if (column.family().equals("interval")) {
            return value;
        }
        Duration duration = Duration.parse(value.asText());
        return TextNode.valueOf(BigDecimal.valueOf(duration.getSeconds())
                .add(BigDecimal.valueOf(duration.getNano(), 9))
                .stripTrailingZeros()
                .toPlainString());
    }
}
