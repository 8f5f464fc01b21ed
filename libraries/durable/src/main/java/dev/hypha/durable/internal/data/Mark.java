package dev.hypha.durable.internal.data;

/// A call as it was when it was selected. A retry takes its end away, and another failure gives it a new one.
///
/// @param seq its number, which unlike its id is never used again
/// @param time its end, or else its submission
public record Mark(long seq, boolean ended, long time) {}
