package dev.hypha.cli.internal.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.NodeId;

/// Prints records as JSON, in the form of the REST API: durations in seconds, and constants in lower case. It loads
/// more classes than [JsonOutput], so only the commands that need it use it.
public final class RecordJson {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModules(
                    new Jdk8Module(),
                    new JavaTimeModule(),
                    new SimpleModule().addSerializer(NodeId.class, ToStringSerializer.instance))
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private RecordJson() {}

    public static JsonNode of(Object value) {
        return MAPPER.valueToTree(value);
    }

    /// The same as maps and lists, for [JsonOutput].
    public static Object plain(Object value) {
        return MAPPER.convertValue(value, Object.class);
    }

    /// Reads a value that a user has typed. Anything that does not look like JSON is a string.
    public static JsonNode typed(String text) {
        try {
            JsonNode value = MAPPER.readTree(text);
            return value.isMissingNode() || value.isNull() ? of(text) : value;
        } catch (JsonProcessingException e) {
            if (text.strip().matches("(?s)[\\[{\"].*")) {
                throw new IllegalArgumentException(
                        "the value begins like JSON, but is not valid (" + e.getOriginalMessage()
                                + "); put it in single quotes for the shell, or add --text",
                        e);
            }
            return of(text);
        }
    }
}
