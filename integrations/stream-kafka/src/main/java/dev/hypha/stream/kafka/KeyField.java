package dev.hypha.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hypha.spi.internal.JacksonCaches;
import dev.hypha.stream.DataType;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The field of a result's JSON that becomes the key of its record.
record KeyField(String name) {
    private static final JsonMapper JSON = JacksonCaches.cleared(JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build());

    void check(DataType<?> type) {
        if (!type.raw().isRecord()) {
            throw new IllegalArgumentException(
                    "the results are not records, so they have no field '" + name + "'; remove the key");
        }
        List<String> fields =
                JSON.getSerializationConfig().introspect(JSON.constructType(type.type())).findProperties().stream()
                        .filter(BeanPropertyDefinition::hasConstructorParameter)
                        .map(BeanPropertyDefinition::getName)
                        .toList();
        if (!fields.contains(name)) {
            throw new IllegalArgumentException("the key must be one of the fields " + fields + ", was '" + name + "'");
        }
    }

    /// The key that a whole value gives.
    static byte[] ofWhole(byte[] json) throws IOException {
        return bytes(JSON.readTree(json));
    }

    private static byte[] bytes(JsonNode key) {
        return (key.isTextual() ? key.textValue() : key.toString()).getBytes(UTF_8);
    }

    /// Null for an empty `Optional`.
    byte @Nullable [] of(byte[] json) {
        try {
            JsonNode key = JSON.readTree(json).path(name);
            return key.isNull() ? null : bytes(key);
        } catch (IOException e) {
            throw new IllegalArgumentException("the key '" + name + "' cannot be read from a result", e);
        }
    }
}
