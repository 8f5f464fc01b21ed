package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Makes the small archive, adapts the manual to both archives, and writes their lists of licences.
final class Packaging {
    private Packaging() {}

    /// Finishes the archives.
    ///
    /// @param arguments the root of the checkout, the folders of the full and the small archive, and two lists from
    ///     `licenses.ftl`
    /// @throws IOException if a file cannot be read or written
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]);
        Path full = Path.of(arguments[1]);
        Path small = Path.of(arguments[2]);
        new SmallArchive(checkout, full).write(small);
        for (Path home : List.of(full, small)) {
            new Manual(checkout, home).adapt();
            new Licenses(home).write(Path.of(arguments[3]), Path.of(arguments[4]));
        }
    }
}
