package dev.hypha.stream.protobuf.internal;

import com.google.protobuf.Descriptors.Descriptor;

/// The types of Protobuf that stand for a single value of Java.
enum WellKnown {
    TIMESTAMP,
    DURATION,

    /// Such as `StringValue`, with the one field `value`.
    WRAPPER,
    NONE;

    static WellKnown of(Descriptor type) {
        return switch (type.getFullName()) {
            case "google.protobuf.Timestamp" -> TIMESTAMP;
            case "google.protobuf.Duration" -> DURATION;
            default -> type.getFile().getName().equals("google/protobuf/wrappers.proto") ? WRAPPER : NONE;
        };
    }
}
