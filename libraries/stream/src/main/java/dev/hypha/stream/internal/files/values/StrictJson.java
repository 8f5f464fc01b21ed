package dev.hypha.stream.internal.files.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.spi.internal.JacksonCaches;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.internal.data.Codecs;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.text.RowFields;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Jackson as events need it: it invents no value, cuts none, and its refusals become short sentences.
public final class StrictJson {
    /// The source has limited an event's size already, and Jackson's limit would also refuse 15 MB in Base64.
    private static final StreamReadConstraints ANY_STRING_LENGTH =
            StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build();

    /// The mapper of the default format.
    public static final ObjectMapper MAPPER = JacksonCaches.cleared(create(EventFormat.DEFAULT, Object.class, false));

    private StrictJson() {}

    /// The mapper for the events of a type in a format.
    public static ObjectMapper mapper(EventFormat format, Class<?> events) {
        return format.equals(EventFormat.DEFAULT) ? MAPPER : create(format, events, false);
    }

    /// The mapper that writes results of a type.
    public static ObjectMapper forWriting(DataType<?> type) {
        return type.defaults() == StreamDefaults.SECOND_RELEASE ? WithGetters.MAPPER : MAPPER;
    }

    /// Loaded only for jobs that need it.
    private static final class WithGetters {
        static final ObjectMapper MAPPER = JacksonCaches.cleared(create(EventFormat.DEFAULT, Object.class, true));
    }

    private static ObjectMapper create(EventFormat format, Class<?> events, boolean writesGetters) {
        return JsonMapper.builder(JsonFactory.builder()
                        .disable(JsonFactory.Feature.CHARSET_DETECTION)
                        .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // as Python writes them
                        .streamReadConstraints(ANY_STRING_LENGTH)
                        .build())
                .addModules(
                        new Jdk8Module(),
                        new JavaTimeModule(),
                        scalars(format),
                        new SealedTypes(),
                        new Records(events, format.namesIn(events), writesGetters))
                .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
                .enable(
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .build();
    }

    private static SimpleModule scalars(EventFormat format) {
        SimpleModule module = new SimpleModule("event-scalars");
        Times times = new Times(format);
        Scalar.all(format).forEach((type, scalar) -> {
            for (Class<?> each :
                    List.of(type, MethodType.methodType(type).unwrap().returnType())) {
                module.<Object>addDeserializer(Erasure.of(each), new ScalarReader(type, scalar, times));
            }
        });
        return module.addSerializer(Instant.class, new InstantWriter());
    }

    /// The line is shortened for the message, so the place of the mistake is named.
    private static String notJson(String line, IOException failure) {
        String place = failure instanceof JsonProcessingException json && json.getLocation() != null
                ? " near byte " + json.getLocation().getColumnNr()
                : "";
        boolean isOfArray = line.strip().startsWith("[")
                || line.strip().equals("{")
                || line.strip().endsWith("},");
        return "it is not valid JSON" + place + ": '" + RowFields.shown(line) + "'"
                + (isOfArray ? "; each line needs one whole object, as \"jq -c '.[]'\" makes of an array" : "");
    }

    /// Says why some bytes are no event.
    public static String reason(IOException failure, byte[] bytes, int from, int length) {
        JsonNode value;
        try {
            value = MAPPER.readTree(bytes, from, length);
        } catch (StreamConstraintsException e) {
            return "it is nested too deeply, or has a value that is too long";
        } catch (IOException e) {
            return String.valueOf(e.getMessage()).startsWith("Invalid UTF-8")
                    ? "it is not valid UTF-8"
                    : notJson(new String(bytes, from, length, UTF_8), e);
        }
        if (!(failure instanceof JsonMappingException mapping)) {
            return RowFields.shown(String.valueOf(failure.getMessage()));
        }
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : mapping.getPath()) {
            String name = step.getFieldName();
            path.append(name == null ? "[" + step.getIndex() + "]" : (path.isEmpty() ? "" : ".") + name);
            value = name == null ? value.path(step.getIndex()) : value.path(name);
        }
        if (path.isEmpty()) {
            return "it " + (value.isMissingNode() ? "is empty" : fault(mapping, value));
        }
        return "the field '" + RowFields.shown(path.toString()) + "' " + fault(mapping, value);
    }

    private static String fault(JsonMappingException failure, JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return value.isNull() ? "is null" : "is missing";
        } else if (failure instanceof ValueInstantiationException refused && refused.getCause() != null) {
            return refusedBy(refused.getType().getRawClass(), refused.getCause());
        } else if (failure instanceof InvalidTypeIdException unknown
                && SealedTypes.covers(unknown.getBaseType().getRawClass())) {
            return "must have the field '" + SealedTypes.NAME_FIELD + "' with one of "
                    + Codecs.alternatives(unknown.getBaseType().getRawClass())
                            .map(Class::getSimpleName)
                            .toList();
        } else if (failure instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return "must be " + expected(mismatch.getTargetType()) + ", was '"
                    + RowFields.shown(value.isTextual() ? value.asText() : value.toString()) + "'";
        }
        return failure.getCause() instanceof IllegalArgumentException
                ? failure.getOriginalMessage()
                : "cannot be read: " + RowFields.shown(failure.getOriginalMessage());
    }

    public static String refusedBy(Class<?> record, Throwable cause) {
        return "is refused by " + record.getSimpleName() + ": "
                + RowFields.shown(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    }

    private static String expected(Class<?> type) {
        if (type == String.class) {
            return "a text";
        } else if (type == char.class || type == Character.class) {
            return "one character";
        } else if (type == byte[].class) {
            return "Base64";
        }
        boolean isList = type.isArray() || Collection.class.isAssignableFrom(type);
        return Scalar.of(type, Scalar.ALL).map(Scalar::expected).orElse(isList ? "an array" : "an object");
    }

    private static final class ScalarReader extends JsonDeserializer<Object> {
        private final Class<?> type;
        private final Scalar scalar;
        private final Times times;

        ScalarReader(Class<?> type, Scalar scalar, Times times) {
            this.times = times;
            this.type = type;
            this.scalar = scalar;
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            if (in.hasToken(JsonToken.VALUE_NUMBER_INT) && in.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
                if (type == Long.class) {
                    return in.getLongValue();
                } else if (type == Instant.class && times.takesNumbers()) {
                    try {
                        return times.sinceEpoch(in.getLongValue());
                    } catch (DateTimeException | ArithmeticException e) {
                        // The scalar refuses it too, with its message.
                    }
                }
            }
            if (in.hasToken(JsonToken.START_ARRAY) && TimeArrays.covers(type)) {
                Optional<Object> time = TimeArrays.read(type, context.readTree(in));
                return time.isPresent() ? time.get() : context.handleUnexpectedToken(type, in);
            } else if (!in.currentToken().isScalarValue()) {
                return context.handleUnexpectedToken(type, in);
            }
            try {
                return scalar.parse(in.getText());
            } catch (IllegalArgumentException e) {
                throw JsonMappingException.from(in, e.getMessage(), e);
            }
        }
    }
}
