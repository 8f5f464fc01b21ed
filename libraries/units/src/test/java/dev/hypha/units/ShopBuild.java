package dev.hypha.units;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// Compiles versions of `shop.Shop`, each once.
final class ShopBuild {
    private static final Map<List<String>, Path> BUILT = new HashMap<>();

    private ShopBuild() {}

    /// Returns the folder of its classes.
    ///
    /// @param changes pairs of a text in the source, and its replacement
    static synchronized Path of(String version, String... changes) {
        List<String> all = Stream.concat(Stream.of("\"class path\"", "\"" + version + "\""), Stream.of(changes))
                .toList();
        return BUILT.computeIfAbsent(all, ShopBuild::compile);
    }

    private static Path compile(List<String> changes) {
        try {
            String source = Files.readString(Path.of("src/test/java/shop/Shop.java"));
            for (int i = 0; i < changes.size(); i += 2) {
                assertTrue(source.contains(changes.get(i)), changes.get(i));
                source = source.replace(changes.get(i), changes.get(i + 1));
            }
            Path folder = Files.createTempDirectory(Path.of("target"), "shop");
            Path classes = Files.createDirectory(folder.resolve("classes"));
            String classPath = JvmCommand.ownClassPath().stream()
                    .map(Path::toString)
                    .filter(each -> each.matches(
                            ".*(annotations|runtime-api|processor|javapoet|jspecify|durable|blobs|coordination).*"))
                    .collect(Collectors.joining(File.pathSeparator));
            String file = Files.writeString(folder.resolve("Shop.java"), source).toString();
            assertEquals(
                    0,
                    ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:full", "-cp", classPath, "-d", classes.toString(), file));
            Files.writeString(classes.resolve("META-INF/services/dev.hypha.spi.NodeSetup"), "shop.Shop$Setup");
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
