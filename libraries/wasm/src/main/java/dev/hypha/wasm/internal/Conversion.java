package dev.hypha.wasm.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.core.internal.bridge.UnitLoader;
import dev.hypha.spi.internal.ModifiedUtf8Json;
import dev.hypha.wasm.WasmException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts between the values of a caller and the bytes of a guest.
///
/// @param <T> the type of the values
public final class Conversion<T> {
    private static final class Json {
        /// The module's limit for its output counts, and Jackson's would also refuse 15 MB in Base64.
        static final StreamReadConstraints ANY_STRING_LENGTH = StreamReadConstraints.builder()
                .maxStringLength(Integer.MAX_VALUE)
                .build();

        static final ObjectMapper SHARED = create();

        static ObjectMapper create() {
            return JsonMapper.builder(JsonFactory.builder()
                            .streamReadConstraints(ANY_STRING_LENGTH)
                            .build())
                    .typeFactory(TypeFactory.defaultInstance()
                            .withCache(
                                    new LRUMap<Object, JavaType>(16, TypeFactory.DEFAULT_MAX_CACHE_SIZE).emptyCopy()))
                    .addModules(new Jdk8Module(), new JavaTimeModule())
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                    .build();
        }
    }

    private final Class<T> type;
    private final Optional<ObjectMapper> json;

    private Conversion(Class<T> type, Optional<ObjectMapper> json) {
        this.type = type;
        this.json = json;
    }

    /// Chooses the conversion of a type.
    public static <T> Conversion<T> of(Class<T> type) {
        if (type == byte[].class || type == String.class) {
            return new Conversion<>(type, Optional.empty());
        }
        // A mapper keeps the classes that it has seen, and those of a unit must be unloaded.
        return new Conversion<>(
                type, Optional.of(type.getClassLoader() instanceof UnitLoader ? Json.create() : Json.SHARED));
    }

    /// Makes the input of a guest.
    public byte[] write(T value) {
        Objects.requireNonNull(value, "input");
        try {
            if (json.isPresent()) {
                return json.get().writeValueAsBytes(value);
            }
            return value instanceof String text ? text.getBytes(UTF_8) : ((byte[]) value).clone();
        } catch (JsonProcessingException e) {
            throw new WasmException("HYP-WASM-005 a " + type.getName() + " has no form in JSON: "
                    + e.getOriginalMessage() + "; pass a record, a String or a byte[]");
        }
    }

    /// Reads the output of a guest.
    public T read(byte[] output) {
        try {
            if (json.isEmpty()) {
                return type.cast(
                        type == String.class
                                ? UTF_8.newDecoder()
                                        .decode(ByteBuffer.wrap(output))
                                        .toString()
                                : output);
            }
            @Nullable T value = json.get().readValue(ModifiedUtf8Json.escaped(output, 0, output.length), type);
            if (value == null) {
                throw new IOException("it is null");
            }
            return value;
        } catch (CharacterCodingException e) {
            throw new WasmException(
                    "HYP-WASM-005 the output of " + output.length + " bytes is no UTF-8; take it as bytes");
        } catch (IOException e) {
            throw new WasmException("HYP-WASM-005 the output of " + output.length + " bytes is no " + type.getName()
                    + " in JSON: "
                    + (e instanceof JsonProcessingException wrong ? wrong.getOriginalMessage() : e.getMessage())
                    + "; call it with Wasm.text to see it");
        }
    }
}
