package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
            "META-INF/maven/com.fasterxml.jackson.core/jackson-annotations/pom.properties";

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
        if (file == null) {
            return 0;
        }
        try {
            URLConnection connection = file.openConnection();
            connection.setUseCaches(false); // a cached jar stays open
            try (InputStream in = connection.getInputStream()) {
                Matcher version =
                        Pattern.compile("version=2\\.(\\d{1,3})").matcher(new String(in.readAllBytes(), UTF_8));
                return version.find() ? Integer.parseInt(version.group(1)) : 0;
            }
        } catch (IOException e) {
            return 0;
        }
    }
}
