package dev.hypha.core.internal.bridge;

/// Tells whether a function is the same as in an earlier run. Libraries store both hashes.
///
/// @param code of the program's own code in the function, without the functions that it calls
/// @param rules also of the static fields, bound objects, properties and variables that this code reads. It equals
///     `code` if that reads the clock, random numbers or data, which explain a different result as well as they do
public record CodeHashes(long code, long rules) {
    /// Those of code that cannot be examined.
    public static final CodeHashes UNKNOWN = new CodeHashes(0, 0);
}
