package dev.hypha.codec;

import java.lang.invoke.MethodHandle;
import java.util.List;

/// The properties of a class that must be known before a value of it is written or copied.
///
/// @param kind how to inspect the content
/// @param depth the maximum number of objects on a path through a value, including itself; [#UNBOUNDED] if its type
///     does not limit it, so that the value must be traversed
/// @param immutable whether its values and everything inside them cannot be changed
/// @param walked getters of the parts that can be deep or large
record Shape(Kind kind, int depth, boolean immutable, List<MethodHandle> walked) {
    static final int UNBOUNDED = Integer.MAX_VALUE;

    /// How to inspect the content of a value.
    enum Kind {
        /// It contains nothing that must be inspected.
        LEAF,
        TEXT,
        /// An array of primitives.
        PRIMITIVES,
        ARRAY,
        COLLECTION,
        MAP,
        OPTIONAL,
        /// Its [PlainForm] has the content.
        CONVERTED,
        /// A record, or another object with fields.
        FIELDS
    }

    boolean isLeaf() {
        return kind == Kind.LEAF;
    }
}
