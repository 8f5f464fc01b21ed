package dev.hypha.coordination.internal.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.coordination.CoordinationException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Converts the values of registers and events. The reader chooses the type: class names in the data, as
/// `JsonTypeInfo.Id.CLASS` writes them, are refused.
public final class Json {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModules(new Jdk8Module(), new JavaTimeModule())
            .polymorphicTypeValidator(BasicPolymorphicTypeValidator.builder().build())
            .disable(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                    DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private Json() {}

    /// Converts a value.
    ///
    /// @param name the key or topic, for messages
    public static String write(Object value, String name) {
        Objects.requireNonNull(value, "a value must not be null");
        try {
            return new String(MAPPER.writeValueAsBytes(value), UTF_8); // only this way escapes halves of characters
        } catch (JsonProcessingException e) {
            throw new CoordinationException(
                    CoordinationException.Kind.BAD_VALUE,
                    "the " + value.getClass().getName() + " for '" + name
                            + "' cannot be written as JSON; use a record: " + e.getOriginalMessage());
        }
    }

    public static <V> V read(String json, Class<V> type, String name) {
        String why = "it is null";
        try {
            @Nullable V value = MAPPER.readValue(json, type);
            if (value != null) {
                return value;
            }
        } catch (JsonProcessingException e) {
            why = e.getOriginalMessage();
        }
        throw new CoordinationException(
                CoordinationException.Kind.BAD_VALUE,
                "the value of '" + name + "' is not a " + type.getName() + "; read it with the type that wrote it: "
                        + why);
    }
}
