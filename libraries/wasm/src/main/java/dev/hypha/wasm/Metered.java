package dev.hypha.wasm;

/// The result of a call, with what it has cost.
///
/// @param value the result
/// @param fuel the same on every node and in every run; 0 unless the module was deployed as metered
/// @param <O> the type of the result
public record Metered<O>(O value, long fuel) {}
