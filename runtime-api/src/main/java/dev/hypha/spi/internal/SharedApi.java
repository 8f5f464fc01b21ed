package dev.hypha.spi.internal;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The packages that an application's code shares with Hypha, although it has its own class loader. Objects of these
/// pass between the two, so a second copy would not work. Fory is among them because the code that it generates for
/// records is defined beside these.
public final class SharedApi {
    private static final List<String> ALWAYS = List.of(
            "dev.hypha.", "org.slf4j.", "org.apache.fory.", "io.opentelemetry.api.", "io.opentelemetry.context.");
    private static final String ANNOTATIONS = "com.fasterxml.jackson.annotation.";
    private static final String ANNOTATIONS_VERSION =
            JarVersions.resource("com.fasterxml.jackson.core", "jackson-annotations");

    private SharedApi() {}

    /// Returns the beginnings of the shared names. Hypha reads Jackson's annotations on an application's records, so
    /// they are among them, unless the application's Jackson needs newer ones.
    ///
    /// @param application a loader of the application's jars
    /// @param hypha the loader of Hypha
    /// @return each ends with a dot
    public static List<String> prefixes(URLClassLoader application, ClassLoader hypha) {
        int own = minorVersion(hypha.getResource(ANNOTATIONS_VERSION));
        return own < minorVersion(application.findResource(ANNOTATIONS_VERSION))
                ? ALWAYS
                : Stream.concat(ALWAYS.stream(), Stream.of(ANNOTATIONS)).toList();
    }

    private static int minorVersion(@Nullable URL file) {
        return JarVersions.read(file).map(JarVersions::minor).orElse(0);
    }
}
