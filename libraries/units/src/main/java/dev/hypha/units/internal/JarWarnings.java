package dev.hypha.units.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Finds lists of jars that work, but seldom as their deployer has meant.
final class JarWarnings {
    private record Found(String jar, long checksum) {}

    private JarWarnings() {}

    static List<String> of(List<Manifest.File> files, Function<Blob, Path> content) {
        Map<String, Found> classes = new HashMap<>();
        Map<List<String>, String> warnings = new LinkedHashMap<>();
        for (Manifest.File file : files) {
            String name = file.name();
            try (ZipFile jar = new ZipFile(content.apply(file.blob()).toFile())) {
                for (ZipEntry each : Collections.list(jar.entries())) {
                    String path = each.getName();
                    if (path.endsWith(".jar") && !name.endsWith(".jar")) {
                        warnings.putIfAbsent(
                                List.of(name),
                                "HYP-UNIT-009 the jars in the folder " + name + ", such as " + path
                                        + ", are not on the class path; name them, as in lib/*.jar");
                    } else if (path.endsWith(".class") && !path.endsWith("-info.class")) {
                        Found first = classes.computeIfAbsent(path, _ -> new Found(name, each.getCrc()));
                        if (first.checksum != each.getCrc()) {
                            warnings.putIfAbsent(
                                    List.of(first.jar, name),
                                    "HYP-UNIT-009 " + first.jar + " hides other versions of its classes in " + name
                                            + ", such as " + path + "; leave out the older one");
                        }
                    }
                }
            } catch (IOException e) {
                // The workers refuse it, and say why.
            }
        }
        return List.copyOf(warnings.values());
    }
}
