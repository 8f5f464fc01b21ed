/// Converts between Avro and events. It is not an API.
@NullMarked
package dev.hypha.stream.avro.internal;

import org.jspecify.annotations.NullMarked;
