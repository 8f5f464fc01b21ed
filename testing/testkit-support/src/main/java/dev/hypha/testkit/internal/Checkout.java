package dev.hypha.testkit.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Finds files of the repository for a test, wherever its module is.
///
/// `.ci/run` runs a class that has passed again when a path changes that it has got from here. So a test reaches no
/// file outside its module in another way, asks for no more than it reads, and hands paths to the JVMs that it starts.
public final class Checkout {
    private static volatile Consumer<String> listener = _ -> {};

    private Checkout() {}

    /// The absolute path of the top folder. The test then depends on all files.
    public static Path root() {
        return rootFor(".");
    }

    /// The absolute path of the top folder, for code that reads only some files or folders below it.
    public static Path rootFor(String... paths) {
        for (String path : paths) {
            if (List.of(path.split("[/\\\\]", -1)).contains("..")
                    || Path.of(path).isAbsolute()) {
                throw new IllegalArgumentException("name " + path + " from the top of the checkout, and without '..'");
            }
            String plain = Path.of(path).normalize().toString().replace('\\', '/');
            listener.accept(plain.isEmpty() ? "." : plain);
        }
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
        return rootFor(path).resolve(path);
    }

    /// Tells the build each path that a test asks for, on that test's thread. The top folder is `.`.
    public static void onUse(Consumer<String> uses) {
        listener = uses;
    }
}
