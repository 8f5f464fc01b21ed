package dev.hypha.coordination;

/// How full a space is.
///
/// @param space its name
/// @param group the number of its consensus group
/// @param registers how many registers it has
/// @param bytes their size, as it counts against the limit
/// @param limit the size at which writes are refused
public record SpaceUsage(String space, int group, int registers, long bytes, long limit) {}
