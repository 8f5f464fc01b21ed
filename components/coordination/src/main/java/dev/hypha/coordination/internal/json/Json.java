package dev.hypha.coordination.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.util.RawValue;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.spi.internal.JacksonCaches;
import dev.hypha.spi.internal.OnceLog;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts the values of registers and events. The reader chooses the type: class names in the data, as
/// `JsonTypeInfo.Id.CLASS` writes them, are refused. The type [RawValue] stands for the stored text itself.
///
/// A value is written in Jackson's plain form, which every release reads, if it comes back equal from that. Otherwise
/// it is written with [ExactForms], if it comes back equal from those.
public final class Json {
    static final ObjectMapper PLAIN = JacksonCaches.cleared(builder().build());

    private static final OnceLog LOG = new OnceLog(Json.class);

    private Json() {}

    /// Loaded only for values that need it.
    private static final class Exact {
        static final ObjectMapper MAPPER = JacksonCaches.cleared(builder()
                .addModule(new ExactForms())
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .build());
    }

    private static JsonMapper.Builder builder() {
        return JsonMapper.builder()
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .polymorphicTypeValidator(
                        BasicPolymorphicTypeValidator.builder().build())
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }

    public static JavaType typeOf(Type type) {
        return PLAIN.constructType(type);
    }

    /// One way of writing a value.
    ///
    /// @param json empty if it cannot be written
    /// @param flaw why it does not come back equal; empty if it does
    private record Form(Optional<String> json, Optional<String> flaw) {}

    /// Converts the value of a program's register. One that would not come back equal only gets a warning, because
    /// its readers may have other types.
    public static String writeRegister(Object value, JavaType type, String key) {
        if (value instanceof RawValue) {
            return write(value, type, key);
        }
        Form form = bestForm(value, type);
        String json = form.json().orElseThrow(() -> refusal(value, key, form));
        if (form.flaw().isPresent()) {
            LOG.warn(
                    type + " " + value.getClass(),
                    CoordinationException.Kind.BAD_VALUE.code() + " "
                            + advice(value, key, "is stored, but will", form));
        }
        return json;
    }

    /// Converts a value, or refuses it if it would not come back equal.
    ///
    /// @param name the key, for messages
    public static String write(Object value, JavaType type, String name) {
        Form form = bestForm(value, type);
        if (form.flaw().isPresent() && value instanceof RawValue) {
            throw new CoordinationException(
                    CoordinationException.Kind.BAD_VALUE,
                    "the text for '" + name + "' must be one value of JSON, but "
                            + form.flaw().get());
        } else if (form.flaw().isPresent()) {
            throw refusal(value, name, form);
        }
        return form.json().orElseThrow();
    }

    /// Converts an event. Each subscriber has a type of its own, so the publisher's need not read it.
    ///
    /// @param name the topic, for messages
    public static String writeEvent(Object event, JavaType type, String name) {
        Form form = bestForm(event, type);
        return form.json().orElseThrow(() -> refusal(event, name, form));
    }

    /// The JSON of a value, without the promise that it comes back equal.
    static Optional<String> tryWriting(Object value, JavaType type) {
        return bestForm(value, type).json();
    }

    private static Form bestForm(Object value, JavaType type) {
        Objects.requireNonNull(value, "a value must not be null");
        Form plain = form(() -> PLAIN.writeValueAsBytes(value), value, type);
        if (plain.flaw().isEmpty()) {
            return plain;
        }
        // Only the declared type shows which parts of a value are sealed.
        boolean declared = type.hasGenericTypes() || type.isArrayType() || ExactForms.isSealed(type.getRawClass());
        Form exact = form(
                () -> (declared ? Exact.MAPPER.writerFor(type) : Exact.MAPPER.writer()).writeValueAsBytes(value),
                value,
                type);
        return exact.flaw().isEmpty() ? exact : new Form(plain.json(), exact.flaw());
    }

    private interface Writer {
        byte[] write() throws JsonProcessingException;
    }

    private static Form form(Writer writer, Object value, JavaType type) {
        String json;
        try {
            json = new String(writer.write(), UTF_8); // only this way escapes halves of characters
        } catch (JsonProcessingException e) {
            return new Form(Optional.empty(), Optional.of("it cannot be written as JSON: " + e.getOriginalMessage()));
        }
        try {
            if (value instanceof RawValue) {
                JsonNode tree = PLAIN.readTree(json);
                return new Form(
                        Optional.of(json), tree.isMissingNode() ? Optional.of("it is empty") : Optional.empty());
            } else if (value instanceof String && type.hasRawClass(String.class)) {
                return new Form(Optional.of(json), Optional.empty());
            }
            return new Form(Optional.of(json), Differences.between(value, parse(json, type)));
        } catch (JsonProcessingException e) {
            return new Form(Optional.of(json), Optional.of("it cannot be read again: " + e.getOriginalMessage()));
        }
    }

    private static CoordinationException refusal(Object value, String name, Form form) {
        return new CoordinationException(CoordinationException.Kind.BAD_VALUE, advice(value, name, "would", form));
    }

    private static String advice(Object value, String name, String verb, Form form) {
        return "the " + value.getClass().getName() + " for '" + name + "' " + verb + " not come back equal, as "
                + form.flaw().orElseThrow()
                + ". Use records whose components have exact types, and declare a generic type in full, as in"
                + " new ValueType<List<Long>>() {}";
    }

    public static <V> V read(String json, Class<V> type, String name) {
        @SuppressWarnings("unchecked") // Class.cast would refuse the value of a primitive type
        V value = (V) read(json, typeOf(type), name);
        return value;
    }

    public static Object read(String json, JavaType type, String name) {
        String why = "it is null";
        try {
            @Nullable Object value = parse(json, type);
            if (value != null) {
                return value;
            }
        } catch (JsonProcessingException e) {
            why = e.getOriginalMessage();
        }
        throw new CoordinationException(
                CoordinationException.Kind.BAD_VALUE,
                "the value of '" + name + "' is not a " + type.toCanonical() + "; read it with the type that wrote it: "
                        + why);
    }

    static @Nullable Object parse(String json, JavaType type) throws JsonProcessingException {
        if (type.hasRawClass(RawValue.class)) {
            return new RawValue(json);
        }
        try {
            return PLAIN.readValue(json, type);
        } catch (JsonProcessingException notPlain) {
            return Exact.MAPPER.readValue(json, type);
        }
    }
}
