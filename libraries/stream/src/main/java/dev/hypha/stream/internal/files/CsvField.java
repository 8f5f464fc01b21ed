package dev.hypha.stream.internal.files;

import com.fasterxml.jackson.databind.JavaType;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.files.values.FieldNames;
import dev.hypha.stream.internal.files.values.Scalar;
import dev.hypha.text.NumberColumn;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A field of a record that is read from a cell.
///
/// @param name its name in the header
/// @param scalar empty for a text
record CsvField(String name, boolean isOptional, Class<?> type, Optional<Scalar> scalar) {
    /// How exports of databases, R and spreadsheets write that a value is missing.
    private static final Pattern MISSING = Pattern.compile("(?i)NULL|\\\\N|NA|#?N/A|NaN|None");

    private static final Set<Class<?>> WITH_DECIMALS = Set.of(Double.class, Float.class, BigDecimal.class);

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
            if (isOptional && MISSING.matcher(cell).matches()) {
                return Optional.empty();
            }
            throw new IllegalArgumentException(
                    "the field '" + name + "' " + (cell.isEmpty() ? "is empty" : e.getMessage()), e);
        }
    }

    private String withPoint(String cell, NumberColumn numbers) {
        if (!Number.class.isAssignableFrom(type)) {
            return cell;
        }
        return WITH_DECIMALS.contains(type) ? numbers.withPoint(cell) : numbers.wholeWithPoint(cell);
    }
}
