package dev.hypha.core.internal.bridge;

/// Tells whether a function is the same as in an earlier run. Libraries store both hashes.
///
/// @param code of the program's own code in the function, without the functions that it calls
/// @param rules also of the bound objects, properties and variables that this code reads. It equals
///     `code` if that reads the clock, random numbers or data, which explain a different result as well as they do
/// @param readsStatics whether the code reads static fields that other code sets, and nothing that explains a different
///     result otherwise. Their values are in no hash: reading them would initialize classes early, and may take long
public record CodeHashes(long code, long rules, boolean readsStatics) {
    /// Those of code that cannot be examined.
    public static final CodeHashes UNKNOWN = new CodeHashes(0, 0);

    /// Those of code that reads no such field.
    public CodeHashes(long code, long rules) {
        this(code, rules, false);
    }
}
