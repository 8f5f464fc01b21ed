/// Kafka for streams: a [KafkaSource] reads a topic of a [KafkaCluster], and a [KafkaSink] writes to one. Job files
/// name both with the type `kafka`. Keys, headers and timestamps are in a [KafkaRecord], and a [KafkaFormat] replaces
/// JSON.
@NullMarked
package dev.hypha.stream.kafka;

import org.jspecify.annotations.NullMarked;
