package dev.hypha.stream.internal.files.values;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.stream.Columns;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.RecordAccess;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the usual JSON of an event without Jackson, several times as fast. It gives the value that [StrictJson] gives,
/// or null; so each message about an error, and each rare form, stays with Jackson. Thread safe.
///
/// It reads records without annotations of Jackson whose fields are texts, [Scalar]s, enums, lists, optional values or
/// such records.
public final class UsualJson {
    /// Below Jackson's limit for texts.
    private static final int BYTES_MAX = 1 << 20;

    private static final int DEPTH_MAX = 8;

    /// Reads one value, or returns null.
    @FunctionalInterface
    interface Reader {
        @Nullable
        Object read(JsonScanner in);
    }

    private final Class<?> events;
    private final Map<String, String> names;
    private final Map<Class<?>, Scalar> scalars;
    private final boolean readsUsualTimes;
    private final @Nullable Reader reader;

    public UsualJson(JavaType type, EventFormat format) {
        events = type.getRawClass();
        names = format.namesIn(events);
        scalars = Scalar.all(format);
        readsUsualTimes = format.timePattern().isEmpty();
        reader = events.isRecord() ? readerOf(type, 0).orElse(null) : null;
    }

    /// Reads an event. The bytes need not be valid UTF-8.
    public @Nullable Object read(byte[] bytes, int from, int to) {
        if (reader == null || to - from > BYTES_MAX) {
            return null;
        }
        JsonScanner in = new JsonScanner(Arrays.copyOfRange(bytes, from, to + Words.SLACK), 0, to - from);
        @Nullable Object event = reader.read(in);
        var _ = in.takeLineEnd(); // some producers end each message with one
        return in.at == in.to ? event : null;
    }

    /// See [dev.hypha.stream.internal.files.LineDecoder#decodeUsual].
    public int readLines(byte[] bytes, int from, int until, List<Object> events) {
        JsonScanner in = new JsonScanner(bytes, from, Math.min(bytes.length - Words.SLACK, from + BYTES_MAX));
        int line = from;
        while (reader != null && line < until && events.size() < Columns.ROWS) {
            @Nullable Object event = reader.read(in);
            if (event == null || !in.takeLineEnd()) {
                break;
            }
            events.add(event);
            line = in.at;
        }
        return line;
    }

    private Optional<Reader> readerOf(JavaType type, int depth) {
        Class<?> raw = type.getRawClass();
        if (depth == DEPTH_MAX) {
            return Optional.empty();
        } else if (raw == String.class) {
            return Optional.of(in -> in.takeText() ? in.text() : null);
        } else if (raw == Optional.class) {
            return readerOf(type.containedTypeOrUnknown(0), depth + 1).map(UsualJson::optional);
        } else if (raw == List.class) {
            return readerOf(type.containedTypeOrUnknown(0), depth + 1).map(UsualJson::list);
        } else if (!raw.isRecord() && !raw.isEnum()) {
            return Scalar.of(raw, scalars).map(UsualJson::scalar);
        } else if (!isPlain(raw)) {
            return Optional.empty();
        }
        return raw.isEnum() ? Optional.of(constant(raw)) : recordOf(type, depth);
    }

    private static boolean isPlain(Class<?> type) {
        return Records.allJacksonAnnotations(type).findAny().isEmpty()
                && Stream.of(type.getInterfaces()).allMatch(UsualJson::isPlain);
    }

    private Optional<Reader> recordOf(JavaType type, int depth) {
        RecordAccess access;
        try {
            access = new RecordAccess(type.getRawClass());
        } catch (StreamException e) {
            return Optional.empty(); // Jackson needs no access to a public record
        }
        List<UsualRecord.Field> fields = new ArrayList<>();
        for (RecordComponent each : access.fields()) {
            JavaType part = TypeFactory.defaultInstance().resolveMemberType(each.getGenericType(), type.getBindings());
            Optional<Reader> value = readerOf(part, depth + 1);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            String name =
                    type.hasRawClass(events) ? names.getOrDefault(each.getName(), each.getName()) : each.getName();
            fields.add(new UsualRecord.Field(name, part.getRawClass(), value.get()));
        }
        return fields.isEmpty() || fields.size() > Long.SIZE
                ? Optional.empty()
                : Optional.of(new UsualRecord(access, fields, readsUsualTimes));
    }

    private static Reader scalar(Scalar scalar) {
        return in -> {
            if (!in.takeScalar()) {
                return null;
            }
            return in.decoded == null ? scalar.parseOrNull(in.bytes, in.start, in.end) : null;
        };
    }

    private static Reader constant(Class<?> type) {
        Map<String, Object> all = Stream.of(type.getEnumConstants())
                .collect(Collectors.toMap(each -> ((Enum<?>) each).name(), each -> each));
        return in -> in.takeText() ? all.get(in.text()) : null;
    }

    private static Reader optional(Reader content) {
        return in -> {
            if (in.takeNull()) {
                return Optional.empty();
            }
            @Nullable Object value = content.read(in);
            return value == null ? null : Optional.of(value);
        };
    }

    private static Reader list(Reader element) {
        return in -> {
            List<Object> all = new ArrayList<>();
            if (!in.take('[')) {
                return null;
            } else if (in.take(']')) {
                return all;
            }
            do {
                @Nullable Object value = in.peek() == 'n' ? null : element.read(in);
                if (value == null) {
                    return null;
                }
                all.add(value);
            } while (in.take(','));
            return in.take(']') ? all : null;
        };
    }
}
