package dev.hypha.sql.duckdb.internal.process;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Path;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildCommandTest {
    private static final String CLASS = "com/fasterxml/jackson/annotation/JsonValue.class";

    /// Spring Boot has a handler of its own for the jars within that of an application.
    @Test
    void aJarWithinAnotherIsCopiedForTheChild(@TempDir Path folder) throws IOException {
        URL plain = ChildCommandTest.class.getClassLoader().getResource(CLASS);
        Path jar = ChildCommand.entryOf(plain, CLASS, folder);
        try (JarFile inner = new JarFile(jar.toFile())) {
            URL nested =
                    URL.of(URI.create("nested:/app.jar/!BOOT-INF/lib/inner.jar!/" + CLASS), new URLStreamHandler() {
                        @Override
                        protected URLConnection openConnection(URL url) throws IOException {
                            return new JarURLConnection(plain) {
                                @Override
                                public JarFile getJarFile() {
                                    return inner;
                                }

                                @Override
                                public void connect() {}
                            };
                        }
                    });
            Path copy = ChildCommand.entryOf(nested, CLASS, folder);
            assertEquals(folder, copy.getParent());
            try (JarFile copied = new JarFile(copy.toFile())) {
                assertArrayEquals(
                        inner.getInputStream(inner.getEntry(CLASS)).readAllBytes(),
                        copied.getInputStream(copied.getEntry(CLASS)).readAllBytes());
            }
        }
    }
}
