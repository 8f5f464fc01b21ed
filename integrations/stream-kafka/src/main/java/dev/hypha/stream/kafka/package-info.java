/// Kafka for streams: a [KafkaSource] reads a topic of a [KafkaCluster], and a [KafkaSink] writes to one. Job files
/// name both with the type `kafka`.
@NullMarked
package dev.hypha.stream.kafka;

import org.jspecify.annotations.NullMarked;
