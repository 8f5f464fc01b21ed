package dev.hypha.stream.kafka.internal;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hypha.spi.internal.JacksonCaches;
import dev.hypha.stream.DataType;
import dev.hypha.text.Options;
import dev.hypha.text.RowFields;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A result or a part of it as JSON, from which a format fills its schema. So all formats see the names, times and
/// alternatives that JSON has. Methods throw [IllegalArgumentException] if the part is not what they ask for.
///
/// @param path where it is in the result; empty for the whole
public record ResultPart(String path, JsonNode json) {
    /// Holds the name of a sealed type's alternative.
    public static final String TYPE_FIELD = "@type";

    private static final JsonMapper JSON = JacksonCaches.cleared(JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build());
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    public static ResultPart of(byte[] json) throws IOException {
        return new ResultPart("", JSON.readTree(json));
    }

    /// Checks that a schema has a place for each field of a record, and that the record has those that it requires.
    public static void check(DataType<?> type, String schema, Collection<String> names, Collection<String> required) {
        if (!type.raw().isRecord()) {
            return;
        }
        Set<String> filled = new HashSet<>();
        JSON.getSerializationConfig().introspect(JSON.constructType(type.type())).findProperties().stream()
                .filter(BeanPropertyDefinition::hasConstructorParameter)
                .map(BeanPropertyDefinition::getName)
                .forEach(field -> filled.add(among(names, field)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the results have the field '" + field + "', but the schema " + schema + " has only "
                                        + names + "; add it there, or map the results to a record without it"))));
        for (String name : required) {
            if (!filled.contains(name)) {
                throw new IllegalArgumentException("the schema " + schema + " requires the field '" + name
                        + "', which the results lack; add it to " + type.raw().getSimpleName());
            }
        }
    }

    /// Finds a name, or else one that differs only in letter case, hyphens and underscores.
    public static Optional<String> among(Collection<String> names, String name) {
        if (names.contains(name)) {
            return Optional.of(name);
        }
        String bare = Options.bare(name);
        return names.stream().filter(each -> Options.bare(each).equals(bare)).findFirst();
    }

    /// The fields of a record, by their names in a schema.
    ///
    /// @param schema the name of that schema; an alternative of a sealed type must have the same
    public Map<String, ResultPart> fields(String schema, Collection<String> names) {
        if (json.has(TYPE_FIELD)) {
            var _ = field(TYPE_FIELD).oneOf(List.of(schema));
        }
        Map<String, ResultPart> fields = new LinkedHashMap<>();
        entries().forEach((own, part) -> {
            if (!own.equals(TYPE_FIELD)) {
                Optional<String> name = among(names, own);
                if (name.isEmpty() || fields.put(name.get(), part) != null) {
                    throw part.refusal("has no place of its own among " + names);
                }
            }
        });
        return fields;
    }

    public Map<String, ResultPart> entries() {
        require(json.isObject(), "a record or a map");
        Map<String, ResultPart> entries = new LinkedHashMap<>();
        json.properties().forEach(each -> entries.put(each.getKey(), field(each.getKey())));
        return entries;
    }

    /// A field of this part, which may be missing.
    public ResultPart field(String name) {
        return new ResultPart(path.isEmpty() ? name : path + "." + name, json.path(name));
    }

    public List<ResultPart> elements() {
        require(json.isArray(), "a list");
        return IntStream.range(0, json.size())
                .mapToObj(index -> new ResultPart(path + "[" + index + "]", json.get(index)))
                .toList();
    }

    public boolean isEmpty() {
        return json.isNull() || json.isMissingNode();
    }

    public boolean flag() {
        require(json.isBoolean(), "true or false");
        return json.booleanValue();
    }

    /// The lowest 64 bits of a whole number that fits into a number of bits.
    public long whole(int bits, boolean isSigned) {
        String expected = "a whole number of " + bits + " bits" + (isSigned ? "" : " without a sign");
        require(json.isIntegralNumber(), expected);
        BigInteger number = json.bigIntegerValue();
        require(isSigned ? number.bitLength() < bits : number.signum() >= 0 && number.bitLength() <= bits, expected);
        return number.longValue();
    }

    public double asDouble() {
        require(json.isNumber() || NOT_FINITE.contains(json.asText()), "a number");
        return json.isNumber() ? json.doubleValue() : Double.parseDouble(json.asText());
    }

    public float asFloat() {
        double number = asDouble();
        require(Float.isFinite((float) number) || !Double.isFinite(number), "a number in the range of float");
        return json.isNumber() ? json.floatValue() : (float) number;
    }

    public BigDecimal decimal() {
        require(json.isNumber(), "a number");
        return json.decimalValue();
    }

    public String text() {
        return parsed("a text", text -> text);
    }

    public byte[] bytes() {
        return parsed("byte[]", Base64.getDecoder()::decode);
    }

    public Instant instant() {
        return parsed("an Instant", text -> ZonedDateTime.parse(text).toInstant());
    }

    /// The name of a constant.
    public String oneOf(Collection<String> names) {
        return parsed("one of " + names, text -> among(names, text).orElseThrow(IllegalArgumentException::new));
    }

    /// Reads what JSON has as a text.
    public <V> V parsed(String expected, Function<String, V> parser) {
        require(json.isTextual(), expected);
        try {
            return parser.apply(json.textValue());
        } catch (DateTimeException | IllegalArgumentException e) {
            throw mismatch(expected);
        }
    }

    private void require(boolean fits, String expected) {
        if (!fits) {
            throw mismatch(expected);
        }
    }

    public IllegalArgumentException mismatch(String expected) {
        return refusal("must be " + expected + ", was "
                + (isEmpty()
                        ? "empty"
                        : "'" + RowFields.shown(json.isTextual() ? json.textValue() : json.toString()) + "'"));
    }

    private IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException(
                (path.isEmpty() ? "it " : "the field '" + RowFields.shown(path) + "' ") + reason);
    }
}
