package dev.hypha.spi.internal;

/// What a [dev.hypha.DataFile] stands for.
public sealed interface FileContent permits LocalFile, FileReference {
    String name();

    /// Returns it as a file of this machine.
    ///
    /// @throws IllegalStateException if it is on its way
    LocalFile local();
}
