package dev.hypha.stream.jdbc;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hypha.stream.DataType;
import java.time.Duration;
import java.time.YearMonth;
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
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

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
    JsonNode value(JsonNode result, String columnType) {
        JsonNode value = result.at(pointer);
        if (value.isMissingNode() || value.isNull()) {
            return NullNode.getInstance();
        } else if (type.hasRawClass(byte[].class) && columnType.equals("bytea")) {
            return TextNode.valueOf(
                    "\\x" + HexFormat.of().formatHex(Base64.getDecoder().decode(value.asText())));
        } else if (type.hasRawClass(YearMonth.class) && columnType.equals("date")) {
            return TextNode.valueOf(value.asText() + "-01");
        } else if (type.hasRawClass(Duration.class) && value.isNumber()) {
            return TextNode.valueOf(value.decimalValue().toPlainString()); // an interval takes no exponent
        }
        return value;
    }
}
