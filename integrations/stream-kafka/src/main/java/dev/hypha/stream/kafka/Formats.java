package dev.hypha.stream.kafka;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.stream.DataType;
import java.util.List;

/// The formats of the keys and the values of a topic.
record Formats(KafkaFormat keys, KafkaFormat values) {
    static final Formats PLAIN = new Formats(PlainFormat.KEYS, PlainFormat.VALUES);

    /// The types of the key and the value of a [KafkaRecord].
    record Parts(DataType<Object> key, DataType<Object> value) {
        static Parts of(DataType<?> record) {
            List<JavaType> parts = TypeFactory.defaultInstance()
                    .constructType(record.type())
                    .getBindings()
                    .getTypeParameters();
            if (parts.size() != 2) {
                throw new IllegalArgumentException("KafkaRecord needs the types of its key and value, as in"
                        + " KafkaRecord.type(String.class, View.class)");
            }
            return new Parts(dataType(parts.getFirst()), dataType(parts.getLast()));
        }

        @SuppressWarnings("unchecked") // only the formats see the values
        private static DataType<Object> dataType(JavaType type) {
            Class<Object> raw = (Class<Object>) type.getRawClass();
            List<DataType<Object>> arguments = type.getBindings().getTypeParameters().stream()
                    .map(Parts::dataType)
                    .toList();
            return arguments.isEmpty() || type.isArrayType()
                    ? DataType.of(raw)
                    : DataType.of(
                            raw,
                            arguments.getFirst(),
                            arguments.stream().skip(1).toArray(DataType<?>[]::new));
        }
    }
}
