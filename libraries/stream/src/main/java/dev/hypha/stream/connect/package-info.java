/// The built-in sources and sinks. Kafka and PostgreSQL are in the artifacts `stream-kafka` and `stream-jdbc`.
@NullMarked
package dev.hypha.stream.connect;

import org.jspecify.annotations.NullMarked;
