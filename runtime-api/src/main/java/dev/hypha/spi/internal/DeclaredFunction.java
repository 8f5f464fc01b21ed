package dev.hypha.spi.internal;

/// How a node treats the calls of a function. The properties are independent of each other.
///
/// @param name the function's name
/// @param permission what a caller needs
/// @param needsSlot whether a call counts towards `concurrency`. Otherwise it starts also on a full node, and the
///     library must limit such calls itself. A node that drains or is fenced refuses them like any other
/// @param listed whether `hypha task ls`, `hypha fn ls` and the console show the function and its calls
/// @param admitsReaders whether `read-state` is enough too, unless a rule denies the call. The function must then
///     decide each request itself
public record DeclaredFunction(
        String name, Needs permission, boolean needsSlot, boolean listed, boolean admitsReaders) {
    /// The permissions of `dev.hypha.security.Permission`, which this module cannot see.
    public enum Needs {
        CALL,
        CANCEL,
        DRAIN,
        ADMINISTER,
        READ_STATE
    }

    /// A function that is treated like those of applications.
    public static DeclaredFunction named(String name) {
        return new DeclaredFunction(name, Needs.CALL, true, true, false);
    }

    /// The same function with another permission.
    public DeclaredFunction needing(Needs other) {
        return new DeclaredFunction(name, other, needsSlot, listed, admitsReaders);
    }

    /// The same function, whose calls take no slot.
    public DeclaredFunction withoutSlot() {
        return new DeclaredFunction(name, permission, false, listed, admitsReaders);
    }

    /// The same function, which operators' lists leave out.
    public DeclaredFunction unlisted() {
        return new DeclaredFunction(name, permission, needsSlot, false, admitsReaders);
    }

    /// The same function, which those with `read-state` may call too.
    public DeclaredFunction alsoForReaders() {
        return new DeclaredFunction(name, permission, needsSlot, listed, true);
    }
}
