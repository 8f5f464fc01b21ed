package dev.hypha.stream.protobuf.internal;

import com.google.protobuf.Descriptors.Descriptor;

/// The types of Protobuf that stand for a single value of Java.
enum WellKnown {
    TIMESTAMP,
    DURATION,

    /// Such as `StringValue`, with the one field `value`.
    WRAPPER,
    /// `Struct`, `ListValue` and `Value`, which stand for any JSON.
    JSON,
    NONE;

    static WellKnown of(Descriptor type) {
        return switch (type.getFullName()) {
            case "google.protobuf.Timestamp" -> TIMESTAMP;
            case "google.protobuf.Duration" -> DURATION;
            case "google.protobuf.Struct", "google.protobuf.ListValue", "google.protobuf.Value" -> JSON;
            default -> type.getFile().getName().equals("google/protobuf/wrappers.proto") ? WRAPPER : NONE;
        };
    }
}
