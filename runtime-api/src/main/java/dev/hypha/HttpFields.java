package dev.hypha;

import java.lang.reflect.Type;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Converts the status, headers and charset in the exceptions of Spring's HTTP clients to values of the JDK, and back.
///
/// No catalogue can list these types, as their classes are not public or have hidden state. Only the declared type of a
/// field chooses a conversion, so no class is loaded.
final class HttpFields {
    private static final String STATUS = "org.springframework.http.HttpStatusCode";
    private static final String HEADERS = "org.springframework.http.HttpHeaders";
    private static final String CHARSET = "java.nio.charset.Charset";

    private HttpFields() {}

    /// Returns the value itself for any other type.
    static Object toPlain(Type declared, Object value) throws ReflectiveOperationException {
        if (!(declared instanceof Class<?> type)) {
            return value;
        }
        return switch (type.getName()) {
            case STATUS -> type.getMethod("value").invoke(value);
            case CHARSET -> ((Charset) value).name();
            case HEADERS -> {
                Map<String, List<String>> headers = new LinkedHashMap<>();
                BiConsumer<String, List<String>> add = (name, values) -> headers.put(name, new ArrayList<>(values));
                type.getMethod("forEach", BiConsumer.class).invoke(value, add);
                yield headers;
            }
            default -> value;
        };
    }

    static Object fromPlain(Type declared, Object plain) throws ReflectiveOperationException {
        if (!(declared instanceof Class<?> type)) {
            return plain;
        }
        return switch (type.getName()) {
            case STATUS -> type.getMethod("valueOf", int.class).invoke(null, plain);
            case CHARSET -> Charset.forName((String) plain);
            case HEADERS -> {
                Object headers = type.getConstructor().newInstance();
                type.getMethod("putAll", Map.class).invoke(headers, plain);
                yield headers;
            }
            default -> plain;
        };
    }
}
