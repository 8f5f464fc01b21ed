/// What Kafka's connector declares to a node, and shares with the formats that have schemas. It is not an API.
@NullMarked
package dev.hypha.stream.kafka.internal;

import org.jspecify.annotations.NullMarked;
