package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JavaType;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.files.values.FieldNames;
import dev.hypha.stream.internal.files.values.Scalar;
import dev.hypha.text.NumberColumn;
import dev.hypha.text.internal.MissingValues;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A field of a record that is read from a cell.
///
/// @param name its name in the header
/// @param scalar empty for a text
record CsvField(String name, boolean isOptional, Class<?> type, Optional<Scalar> scalar) {

    static CsvField of(RecordComponent field, Map<String, String> names, Map<Class<?>, Scalar> scalars) {
        JavaType declared = Json.MAPPER.constructType(field.getGenericType());
        boolean isOptional = declared.hasRawClass(Optional.class);
        Class<?> type = DataType.of((isOptional ? declared.containedTypeOrUnknown(0) : declared).getRawClass())
                .raw();
        Optional<Scalar> scalar = Scalar.of(type, scalars);
        if (scalar.isEmpty() && type != String.class) {
            throw new IllegalArgumentException("the field '" + field.getName() + "' is a " + type.getSimpleName()
                    + ", which is not read from a cell of CSV; use json-lines");
        }
        return new CsvField(names.getOrDefault(field.getName(), field.getName()), isOptional, type, scalar);
    }

    /// The columns that have this field's name. Letter case and signs only count if that decides between several.
    List<Integer> columnsIn(List<String> header) {
        boolean isExact = header.contains(name);
        return IntStream.range(0, header.size())
                .filter(column ->
                        isExact ? header.get(column).equals(name) : FieldNames.areAlike(header.get(column), name))
                .boxed()
                .toList();
    }

    boolean mayBeEmpty() {
        return isOptional || scalar.isEmpty();
    }

    /// Reads a cell.
    ///
    /// @param numbers remembers the forms of the numbers above it
    Object read(String cell, NumberColumn numbers) {
        if (isOptional && cell.isEmpty()) {
            return Optional.empty();
        }
        try {
            Object value = scalar.isEmpty() ? cell : scalar.get().parse(withPoint(cell, numbers));
            return isOptional ? Optional.of(value) : value;
        } catch (IllegalArgumentException e) {
            if (isOptional && MissingValues.isWord(cell)) {
                return Optional.empty();
            }
            throw new IllegalArgumentException(
                    "the field '" + name + "' " + (cell.isEmpty() ? "is empty" : e.getMessage()), e);
        }
    }

    /// Reads a cell of the usual form, which has no blanks around it and is valid UTF-8; or returns null.
    @Nullable
    Object readUsual(byte[] bytes, int from, int to, NumberColumn numbers) {
        if (isOptional && from == to) {
            return Optional.empty();
        }
        @Nullable Object value = null;
        if (scalar.isEmpty()) {
            value = new String(bytes, from, to - from, UTF_8);
        } else if (!Number.class.isAssignableFrom(type) || numbers.isPlain(bytes, from, to, hasDecimals())) {
            value = scalar.get().parseOrNull(bytes, from, to);
        }
        return isOptional && value != null ? Optional.of(value) : value;
    }

    Optional<String> doubt(String cell, NumberColumn numbers) {
        if (!Number.class.isAssignableFrom(type)) {
            return Optional.empty();
        }
        Optional<String> ofColumn =
                numbers.takeDoubt().map(doubt -> "shows that the column '" + name + "' is ambiguous: it " + doubt);
        return hasDecimals() ? ofColumn : numbers.doubtOfWhole(cell).or(() -> ofColumn);
    }

    boolean needsNumbersAbove(String cell, NumberColumn numbers) {
        return Number.class.isAssignableFrom(type) && numbers.leavesOpen(cell);
    }

    private boolean hasDecimals() {
        return type == Double.class || type == Float.class || type == BigDecimal.class;
    }

    private String withPoint(String cell, NumberColumn numbers) {
        if (!Number.class.isAssignableFrom(type)) {
            return cell;
        }
        return hasDecimals() ? numbers.withPoint(cell) : numbers.wholeWithPoint(cell);
    }
}
