package dev.hypha.core.internal.children;

/// A named resource whose units belong to children, such as the GPU that holds a model.
///
/// @param amount the units of each child
/// @param total those of the node
public record KeptResource(String name, int amount, int total) {}
