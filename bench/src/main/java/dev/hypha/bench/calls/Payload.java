package dev.hypha.bench.calls;

/// The record that goes there and back.
///
/// @param id a number
/// @param name a text
/// @param body makes its size
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Payload(long id, String name, byte[] body) {}
