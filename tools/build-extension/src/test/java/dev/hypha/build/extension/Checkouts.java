package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;

/// A small checkout: `shop` stands on `core` and `processor`, uses the test jar of `core`, and has a module within it.
final class Checkouts {
    static final SourceModule CORE = new SourceModule("core", List.of(), Set.of(), Set.of(), Set.of(), Set.of());
    static final SourceModule SHOP = new SourceModule(
            "shop", List.of("pictures"), Set.of("core", "processor"), Set.of("core"), Set.of("core"), Set.of());

    private static final List<SourceModule> MODULES = List.of(
            CORE,
            SHOP,
            new SourceModule("processor", List.of(), Set.of(), Set.of(), Set.of(), Set.of()),
            new SourceModule("shop/tool", List.of(), Set.of(), Set.of(), Set.of(), Set.of()));

    private Checkouts() {}

    static Path create(Path root) throws IOException {
        for (String file : List.of(
                "pom.xml",
                "docs/guide.md",
                "core/pom.xml",
                "core/src/main/java/Core.java",
                "processor/src/main/resources/META-INF/services/javax.annotation.processing.Processor",
                "shop/pom.xml",
                "shop/src/test/java/ShopTest.java")) {
            edit(root, file);
        }
        return root;
    }

    /// Makes a file longer, or creates it.
    static void edit(Path root, String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), "text", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    static Keys keys(Path root) throws IOException {
        return keys(root, "settings");
    }

    static Keys keys(Path root, String settings) throws IOException {
        return new Keys(SourceTree.read(root), MODULES, settings);
    }
}
