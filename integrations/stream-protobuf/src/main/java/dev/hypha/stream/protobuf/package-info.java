/// Protobuf for the keys and values of Kafka: see [ProtobufFormat]. Job files name it with the type `protobuf`.
@NullMarked
package dev.hypha.stream.protobuf;

import org.jspecify.annotations.NullMarked;
