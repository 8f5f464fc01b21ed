package dev.hypha.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/// What the build says about this code: its Maven version in `version.properties`, and its commit in the manifest.
final class Version {
    /// The version, such as `1.2.0`, for people and for other nodes.
    static final String CURRENT = read();

    /// The number is `release.number` of the root POM. It is repeated here for class paths without manifests.
    static final HyphaRelease RELEASE = new HyphaRelease(7, commit());

    private Version() {}

    /// The launchers know best: a checkout runs without jars, and a build keeps the jars whose content is unchanged. A
    /// resource with the commit would make Maven compile all modules above this one after each commit.
    private static Optional<String> commit() {
        return Optional.ofNullable(System.getProperty("hypha.commit"))
                .or(() -> commitBeside(Objects.requireNonNull(Version.class.getResource("version.properties"))))
                .filter(commit -> !commit.isBlank());
    }

    /// The commit in the manifest of the jar that has a resource.
    static Optional<String> commitBeside(URL resource) {
        try {
            return resource.openConnection() instanceof JarURLConnection jar
                    ? Optional.ofNullable(jar.getMainAttributes()).map(all -> all.getValue("Hypha-Commit"))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // a node can run without knowing it
        }
    }

    private static String read() {
        try (InputStream in = Objects.requireNonNull(Version.class.getResourceAsStream("version.properties"))) {
            Properties properties = new Properties();
            properties.load(in);
            return Objects.requireNonNull(properties.getProperty("version"));
        } catch (IOException e) {
            throw new UncheckedIOException("version.properties of the library cannot be read", e);
        }
    }
}
