package dev.hypha.stream.internal.files;

import com.fasterxml.jackson.databind.JavaType;
import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.files.values.Scalar;
import dev.hypha.text.RowFields;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A field of a record that is read from a cell.
///
/// @param scalar empty for a text
record CsvField(String name, boolean isOptional, boolean isNumber, Optional<Scalar> scalar) {
    private static final Pattern FILLERS = Pattern.compile("[^\\p{L}\\p{N}]");

    static CsvField of(RecordComponent field) {
        JavaType declared = Json.MAPPER.constructType(field.getGenericType());
        boolean isOptional = declared.hasRawClass(Optional.class);
        Class<?> type = DataType.of((isOptional ? declared.containedTypeOrUnknown(0) : declared).getRawClass())
                .raw();
        Optional<Scalar> scalar = Scalar.of(type);
        if (scalar.isEmpty() && type != String.class) {
            throw new IllegalArgumentException("the field '" + field.getName() + "' is a " + type.getSimpleName()
                    + ", which is not read from a cell of CSV; use json-lines");
        }
        return new CsvField(field.getName(), isOptional, Number.class.isAssignableFrom(type), scalar);
    }

    /// The columns that have this field's name. Letter case and signs only count if that decides between several.
    List<Integer> columnsIn(List<String> header) {
        boolean isExact = header.contains(name);
        return IntStream.range(0, header.size())
                .filter(column -> isExact
                        ? header.get(column).equals(name)
                        : bare(header.get(column)).equalsIgnoreCase(bare(name)))
                .boxed()
                .toList();
    }

    private static String bare(String name) {
        return FILLERS.matcher(name).replaceAll("");
    }

    Object read(String cell, RowFields row) {
        if (isOptional && cell.isEmpty()) {
            return Optional.empty();
        }
        try {
            boolean hasDecimals = isNumber && (cell.contains(",") || cell.contains("."));
            Object value = scalar.isEmpty() ? cell : scalar.get().parse(hasDecimals ? row.withPoint(cell) : cell);
            return isOptional ? Optional.of(value) : value;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the field '" + name + "' " + (cell.isEmpty() ? "is empty" : e.getMessage()), e);
        }
    }
}
