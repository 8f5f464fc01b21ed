package dev.hypha.testkit.internal;

import java.nio.file.Files;
import java.nio.file.Path;

/// Finds files of the repository for a test, wherever its module is.
public final class Checkout {
    private Checkout() {}

    /// The absolute path of the top folder.
    public static Path root() {
        Path module = Path.of("").toAbsolutePath();
        for (Path each = module; each != null; each = each.getParent()) {
            if (Files.isDirectory(each.resolve(".mvn"))) {
                return each;
            }
        }
        throw new IllegalStateException(module + " is not in a checkout of Hypha; run the test in its module's folder");
    }

    /// The absolute path of a file or folder, such as `docs/setup.md`.
    public static Path file(String path) {
        return root().resolve(path);
    }
}
