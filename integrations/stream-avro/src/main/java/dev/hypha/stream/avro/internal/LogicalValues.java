package dev.hypha.stream.avro.internal;

import java.util.List;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;

/// Avro's conversions of times, decimals and UUIDs.
final class LogicalValues {
    static final GenericData MODEL = new GenericData();

    static {
        // The fast reader creates the classes that a schema names in `java-class`.
        MODEL.setFastReaderEnabled(false);
        List.of(
                        new Conversions.DecimalConversion(),
                        new Conversions.BigDecimalConversion(),
                        new Conversions.UUIDConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimeMillisConversion(),
                        new TimeConversions.TimeMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion(),
                        new TimeConversions.TimestampMicrosConversion(),
                        new TimeConversions.TimestampNanosConversion(),
                        new TimeConversions.LocalTimestampMillisConversion(),
                        new TimeConversions.LocalTimestampMicrosConversion(),
                        new TimeConversions.LocalTimestampNanosConversion())
                .forEach(MODEL::addLogicalTypeConversion);
    }

    private LogicalValues() {}

    /// The number from which a date or a time was converted.
    static long numberOf(Object time, Schema schema) {
        LogicalType type = schema.getLogicalType();
        return ((Number) Conversions.convertToRawType(time, schema, type, MODEL.getConversionFor(type))).longValue();
    }
}
