/// Avro for the keys and values of Kafka: see [AvroFormat]. Job files name it with the type `avro`.
@NullMarked
package dev.hypha.stream.avro;

import org.jspecify.annotations.NullMarked;
