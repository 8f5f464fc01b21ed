package dev.hypha.samples.workers;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Finds the classes of the samples, and those of their next version.
public final class NextVersion {
    private NextVersion() {}

    /// The folder or the jar with today's classes.
    public static Path present() throws IOException {
        try {
            return Path.of(NextVersion.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /// The folder with what was compiled from `src/main/upgraded`.
    public static Path folder() throws IOException {
        Path folder = present().resolveSibling("upgraded");
        if (!Files.isDirectory(folder)) { // Java ignores what is missing on a class path
            throw new IOException("the next version has not been built: there is no folder " + folder);
        }
        return folder;
    }
}
