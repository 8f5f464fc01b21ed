package dev.hypha.core.internal.bridge;

import dev.hypha.codec.CatalogueSet;

/// A version of a unit whose code is loaded on this node. Thread safe.
public interface InstalledUnit {
    /// Such as `shop:2`.
    String version();

    /// Its functions and types.
    CatalogueSet catalogues();

    /// The loader of its classes.
    ClassLoader classes();

    /// The calls and jobs that run or wait in it.
    int users();

    /// How many of them have begun since it was installed.
    long calls();

    /// Takes it from the node, unless it has users.
    ///
    /// @return whether it is gone
    boolean uninstall();
}
