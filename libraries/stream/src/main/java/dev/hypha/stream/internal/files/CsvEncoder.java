package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.data.RecordAccess;
import dev.hypha.stream.internal.files.values.Scalar;
import dev.hypha.stream.internal.files.values.StrictJson;
import dev.hypha.text.internal.Formulas;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes results as CSV. A record within a record has columns such as `window.start`; a list or map is JSON in a cell.
public final class CsvEncoder {
    static final String EXTENSION = ".csv";
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\t\r\n]|^\\s|\\s$");

    record Cell(String name, JavaType type, Function<Object, Optional<?>> value) {}

    private CsvEncoder() {}

    public static <T> LineEncoder<T> of(DataType<T> type, boolean escapesFormulas) {
        List<Cell> cells = cells(type);
        String header = cells.stream()
                .map(cell -> cell.name.isEmpty() ? "value" : cell.name)
                .collect(Collectors.joining(",", "", "\n"));
        return LineEncoder.ofEach(EXTENSION, header, result -> {
            String row = cells.stream()
                    .map(cell -> cell.value
                            .apply(result)
                            .map(value -> text(value, cell.type, StrictJson.forWriting(type), escapesFormulas))
                            .orElse(""))
                    .collect(Collectors.joining(","));
            // Readers pass over a row that has only separators.
            return (row.length() < cells.size() ? "\"\"" + row : row).getBytes(UTF_8);
        });
    }

    static List<Cell> cells(DataType<?> type) {
        return cells(new Cell("", Json.MAPPER.constructType(type.type()), Optional::of), List.of());
    }

    private static List<Cell> cells(Cell whole, List<JavaType> around) {
        JavaType type = whole.type;
        if (type.hasRawClass(Optional.class)) {
            Cell content = new Cell(
                    whole.name,
                    type.containedTypeOrUnknown(0),
                    result -> whole.value.apply(result).flatMap(value -> (Optional<?>) value));
            return cells(content, around);
        } else if (!type.isRecordType() || around.contains(type)) {
            return List.of(whole);
        }
        RecordAccess access = new RecordAccess(type.getRawClass());
        List<JavaType> path = Stream.concat(around.stream(), Stream.of(type)).toList();
        return IntStream.range(0, access.fields().size())
                .boxed()
                .flatMap(at -> {
                    RecordComponent field = access.fields().get(at);
                    Cell part = new Cell(
                            (whole.name.isEmpty() ? "" : whole.name + ".") + field.getName(),
                            Json.MAPPER.getTypeFactory().resolveMemberType(field.getGenericType(), type.getBindings()),
                            result -> whole.value.apply(result).map(record -> access.get(record, at)));
                    return cells(part, path).stream();
                })
                .toList();
    }

    private static String text(Object value, JavaType type, ObjectMapper mapper, boolean escapesFormulas) {
        if (value instanceof Number) {
            return value.toString();
        }
        String text;
        if (value instanceof String || Scalar.ALL.containsKey(value.getClass())) {
            text = value.toString();
        } else {
            JsonNode json = tree(value, type, mapper);
            text = json.isValueNode() ? json.asText() : json.toString();
        }
        String safe = escapesFormulas ? Formulas.escaped(text) : text;
        return NEEDS_QUOTES.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }

    /// Only the declared type shows that a value is an alternative of a sealed one.
    private static JsonNode tree(Object value, JavaType type, ObjectMapper mapper) {
        try (TokenBuffer tokens = new TokenBuffer(mapper, false)) {
            mapper.writerFor(type).writeValue(tokens, value);
            return mapper.readTree(tokens.asParser());
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
