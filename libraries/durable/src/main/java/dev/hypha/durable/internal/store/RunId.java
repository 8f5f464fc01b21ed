package dev.hypha.durable.internal.store;

/// One run of a call. The store accepts its writes as long as the call is running with this token.
///
/// @param seq the number of the call
public record RunId(long seq, long token) {}
