package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Path;

/// Writes the list of licences of an add-on.
final class AddOnPackaging {
    private AddOnPackaging() {}

    /// Finishes the add-on.
    ///
    /// @param arguments its folder, and the list that `licenses.ftl` has made
    /// @throws IOException if a file cannot be read or written
    public static void main(String[] arguments) throws IOException {
        new Licenses(Path.of(arguments[0])).write(Path.of(arguments[1]));
    }
}
