package dev.hypha.spi.internal;

/// One version of an object.
///
/// @param etag changes with its content; without quotes
public record StoredObject(ObjectPath path, long size, String etag) {}
