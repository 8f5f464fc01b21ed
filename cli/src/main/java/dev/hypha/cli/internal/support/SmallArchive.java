package dev.hypha.cli.internal.support;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import org.jspecify.annotations.Nullable;

/// The archive that has only `hypha run` and `hypha runs`.
public final class SmallArchive {
    private SmallArchive() {}

    /// Whether this JVM runs from it. Its build leaves a file that says so.
    public static boolean isInUse() {
        @Nullable CodeSource jar = SmallArchive.class.getProtectionDomain().getCodeSource();
        return jar != null
                && jar.getLocation().getProtocol().equals("file")
                && Files.exists(
                        Path.of(URI.create(jar.getLocation().toString())).resolveSibling("launcher/small"));
    }

    /// Says where a part of Hypha is. `bin/hypha` uses the same words.
    public static String lacks(String part) {
        return "Hypha's small archive lacks " + part + "; use the full archive, hypha-VERSION.tar.gz";
    }
}
