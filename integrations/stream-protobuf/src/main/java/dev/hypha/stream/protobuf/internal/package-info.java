/// Converts between Protobuf and events. It is not an API.
@NullMarked
package dev.hypha.stream.protobuf.internal;

import org.jspecify.annotations.NullMarked;
