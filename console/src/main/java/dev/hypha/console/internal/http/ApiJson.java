package dev.hypha.console.internal.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.console.spi.ApiException;
import dev.hypha.spi.internal.Iterables;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The one style of JSON in the API: names in camel case, enums in small letters, instants in ISO 8601, durations in
/// seconds, and `null` for what is absent.
public final class ApiJson {
    static final JsonMapper MAPPER = strict().addModule(new SimpleModule()
                    .addSerializer(Duration.class, new Seconds())
                    .addSerializer(NodeId.class, ToStringSerializer.instance)
                    .addSerializer(TaskId.class, ToStringSerializer.instance))
            .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .build();

    private ApiJson() {}

    /// Begins a mapper that refuses input which it could read only with a loss.
    public static JsonMapper.Builder strict() {
        return JsonMapper.builder()
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .enable(
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(
                        DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                        SerializationFeature.FAIL_ON_EMPTY_BEANS);
    }

    /// Reads the body of a request. An empty one counts as `{}`.
    static <T extends Record> T read(String text, Class<T> type) {
        try {
            JsonNode tree = MAPPER.readTree(text.isBlank() ? "{}" : text);
            if (!tree.isObject()) {
                throw ApiException.Kind.INVALID.because("the body must be a JSON object, in braces");
            }
            T body = MAPPER.treeToValue(tree, type);
            for (RecordComponent each : type.getRecordComponents()) {
                JsonNode value = tree.path(each.getName());
                if (each.getType() != Optional.class && (value.isNull() || value.isMissingNode())) {
                    throw ApiException.Kind.INVALID.because("the body needs the field '" + each.getName() + "'");
                }
                if (!holdsAnyJson(each) && Iterables.stream(value).anyMatch(JsonNode::isNull)) {
                    throw ApiException.Kind.INVALID.because("the field '" + each.getName() + "' must not contain null");
                }
            }
            return body;
        } catch (JsonProcessingException e) {
            throw ApiException.Kind.INVALID.because("the body cannot be read: " + describe(e));
        }
    }

    private static boolean holdsAnyJson(RecordComponent component) {
        return component.getGenericType() instanceof ParameterizedType generic
                ? List.of(generic.getActualTypeArguments()).contains(JsonNode.class)
                : component.getType() == JsonNode.class;
    }

    /// Says where and why JSON could not be converted, without the advice that Jackson has for programmers.
    public static String describe(JsonProcessingException problem) {
        String why = problem instanceof UnrecognizedPropertyException unknown
                ? "there is no such field; there are " + unknown.getKnownPropertyIds()
                : problem.getOriginalMessage()
                        .replaceAll("(?s) \\((set |but |start marker|although|no Creators).*", "");
        if (problem instanceof JsonMappingException mapping
                && !mapping.getPath().isEmpty()) {
            return mapping.getPath().stream()
                    .map(step -> step.getFieldName() == null ? Integer.toString(step.getIndex()) : step.getFieldName())
                    .collect(Collectors.joining(".", "", ": " + why));
        }
        return problem.getLocation() == null || problem.getLocation().getLineNr() < 1
                ? why
                : "line " + problem.getLocation().getLineNr() + ", column "
                        + problem.getLocation().getColumnNr() + ": " + why;
    }

    private static final class Seconds extends JsonSerializer<Duration> {
        @Override
        public void serialize(Duration time, JsonGenerator out, SerializerProvider unused) throws IOException {
            out.writeNumber(time.toMillis() / 1000.0);
        }
    }
}
