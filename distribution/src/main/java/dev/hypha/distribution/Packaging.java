package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Path;

/// Adapts the manual to the archive, and writes its list of licences.
final class Packaging {
    private Packaging() {}

    /// Finishes the archive.
    ///
    /// @param arguments the root of the checkout, the archive's folder, and two lists from `licenses.ftl`
    /// @throws IOException if a file cannot be read or written
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[1]);
        new Manual(Path.of(arguments[0]), home).adapt();
        new Licenses(home).write(Path.of(arguments[2]), Path.of(arguments[3]));
    }
}
