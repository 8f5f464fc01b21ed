package dev.hypha.stream.avro.internal;

import dev.hypha.stream.DataType;
import dev.hypha.stream.kafka.internal.ResultPart;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversion;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;

/// Writes the JSON of results as Avro of one schema. What does not fit is an [IllegalArgumentException].
final class JsonToAvro {
    /// Without conversions, because [#logical] applies them where it can name the field.
    private static final GenericData RAW = new GenericData().setFastReaderEnabled(false);

    final Schema schema;
    private final GenericDatumWriter<@Nullable Object> writer;

    JsonToAvro(Schema schema, DataType<?> results) {
        if (schema.getType() == Schema.Type.RECORD) {
            ResultPart.check(
                    results,
                    schema.getName(),
                    names(schema),
                    schema.getFields().stream()
                            .filter(field ->
                                    !field.hasDefaultValue() && !field.schema().isNullable())
                            .map(Schema.Field::name)
                            .toList());
        }
        this.schema = schema;
        this.writer = new GenericDatumWriter<>(schema, RAW);
    }

    private static List<String> names(Schema record) {
        return record.getFields().stream().map(Schema.Field::name).toList();
    }

    void write(ResultPart result, OutputStream out) throws IOException {
        writer.write(datum(schema, result), EncoderFactory.get().directBinaryEncoder(out, null));
    }

    private static @Nullable Object datum(Schema schema, ResultPart part) {
        LogicalType logical = schema.getLogicalType();
        Conversion<?> conversion = logical == null ? null : LogicalValues.MODEL.getConversionFor(logical);
        if (conversion != null) {
            return logical(schema, conversion, part);
        }
        return switch (schema.getType()) {
            case UNION -> branch(schema, part);
            case RECORD -> record(schema, part);
            case ARRAY ->
                part.elements().stream()
                        .<@Nullable Object>map(each -> datum(schema.getElementType(), each))
                        .toList();
            case MAP -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                part.entries().forEach((key, each) -> map.put(key, datum(schema.getValueType(), each)));
                yield map;
            }
            case ENUM -> new GenericData.EnumSymbol(schema, part.oneOf(schema.getEnumSymbols()));
            case STRING -> part.text();
            case BYTES -> ByteBuffer.wrap(part.bytes());
            case FIXED -> {
                if (part.bytes().length != schema.getFixedSize()) {
                    throw part.mismatch(schema.getFixedSize() + " bytes");
                }
                yield new GenericData.Fixed(schema, part.bytes());
            }
            case INT -> (int) part.whole(Integer.SIZE, true);
            case LONG -> part.whole(Long.SIZE, true);
            case FLOAT -> part.asFloat();
            case DOUBLE -> part.asDouble();
            case BOOLEAN -> part.flag();
            case NULL -> {
                if (!part.isEmpty()) {
                    throw part.mismatch("empty");
                }
                yield null;
            }
        };
    }

    private static Object record(Schema schema, ResultPart part) {
        Map<String, ResultPart> fields = part.fields(schema.getName(), names(schema));
        GenericData.Record record = new GenericData.Record(schema);
        for (Schema.Field field : schema.getFields()) {
            ResultPart given = fields.get(field.name());
            record.put(
                    field.pos(),
                    given == null && field.hasDefaultValue()
                            ? RAW.getDefaultValue(field)
                            : datum(field.schema(), given == null ? part.field(field.name()) : given));
        }
        return record;
    }

    private static @Nullable Object branch(Schema union, ResultPart part) {
        if (part.isEmpty() && union.isNullable()) {
            return null;
        }
        // A float takes every number, but rounds it.
        List<Schema> branches = union.getTypes().stream()
                .filter(each -> each.getType() != Schema.Type.NULL)
                .sorted(Comparator.comparing(each -> each.getType() == Schema.Type.FLOAT))
                .toList();
        for (Schema branch : branches) {
            try {
                return datum(branch, part);
            } catch (IllegalArgumentException e) {
                if (branches.size() == 1
                        || branch.getName()
                                .equals(part.json().path(ResultPart.TYPE_FIELD).asText())) {
                    throw e;
                }
            }
        }
        throw part.mismatch("one of " + branches.stream().map(Schema::getName).toList());
    }

    private static Object logical(Schema schema, Conversion<?> conversion, ResultPart part) {
        Object value = switch (conversion.getConvertedType().getSimpleName()) {
            case "BigDecimal" -> part.decimal();
            case "UUID" -> part.parsed("a UUID", UUID::fromString);
            case "LocalDate" -> part.parsed("a LocalDate", LocalDate::parse);
            case "LocalTime" -> part.parsed("a LocalTime", LocalTime::parse);
            case "LocalDateTime" -> part.parsed("a LocalDateTime", LocalDateTime::parse);
            default -> part.instant();
        };
        try {
            return Conversions.convertToRawType(value, schema, schema.getLogicalType(), conversion);
        } catch (AvroRuntimeException | ArithmeticException e) {
            throw part.mismatch("within the range and the digits of " + schema);
        }
    }
}
