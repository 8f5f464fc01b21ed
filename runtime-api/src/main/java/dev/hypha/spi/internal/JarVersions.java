package dev.hypha.spi.internal;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the version that Maven has written into a jar, without loading any of its classes.
public final class JarVersions {
    private static final Pattern MINOR = Pattern.compile("\\d+\\.(\\d{1,3})");

    private JarVersions() {}

    /// The name of the resource that has the version of an artifact.
    public static String resource(String group, String artifact) {
        return "META-INF/maven/" + group + "/" + artifact + "/pom.properties";
    }

    /// The version in such a resource; empty if it is missing or cannot be read.
    public static Optional<String> read(@Nullable URL resource) {
        if (resource == null) {
            return Optional.empty();
        }
        try {
            URLConnection connection = resource.openConnection();
            connection.setUseCaches(false); // a cached jar stays open
            try (InputStream in = connection.getInputStream()) {
                Properties properties = new Properties();
                properties.load(in);
                return Optional.ofNullable(properties.getProperty("version"));
            }
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// The version of the artifact from which a loader takes a resource. Other jars may have relocated copies of that
    /// artifact, and their versions.
    ///
    /// @param version as [#resource] names it
    public static Optional<String> beside(ClassLoader loader, String resource, String version) {
        @Nullable URL found = loader.getResource(resource);
        if (found == null) {
            return Optional.empty();
        }
        String wanted = found.toString().replace(resource, version);
        return loader.resources(version)
                .filter(each -> each.toString().equals(wanted))
                .findFirst()
                .flatMap(JarVersions::read);
    }

    /// The second number of a version, or 0.
    public static int minor(String version) {
        Matcher numbers = MINOR.matcher(version);
        return numbers.lookingAt() ? Integer.parseInt(numbers.group(1)) : 0;
    }
}
