package dev.hypha.stream;

/// An event that arrived after its window had closed. It is in no result of that step.
///
/// @param event the event
/// @param missed the first window that it missed
public record Late<T>(T event, Window missed) {}
