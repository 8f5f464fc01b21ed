package dev.hypha.spi.internal;

/// A class loader with rules of its own, of which a child JVM can make a copy. Its class has a constructor that takes
/// `(String setting, URL[] urls)`.
public interface CopyableLoader {
    /// What that constructor needs beside the URLs.
    String setting();
}
