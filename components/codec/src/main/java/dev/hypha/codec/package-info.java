/// Converts values to bytes and back: [ForyCodec] does this for the types of a [CatalogueSet], within [CodecLimits].
///
/// Only types of a catalogue, and a closed set of JDK types, are written or read; messages contain no class names,
/// and no class is loaded because of a message. A value is a tree: an object that is reachable by two paths arrives
/// as two objects, and a cycle is refused. Every problem with a value or with bytes is reported as a
/// [dev.hypha.spi.WireException], whose message starts with a code:
///
/// | code | meaning |
/// |---|---|
/// | `HYP-WIRE-001` | the bytes are malformed |
/// | `HYP-WIRE-002` | a type is in no catalogue |
/// | `HYP-WIRE-003` | a limit is exceeded |
@NullMarked
package dev.hypha.codec;

import org.jspecify.annotations.NullMarked;
