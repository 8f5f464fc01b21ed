package dev.hypha.cli.internal.run.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A package of the JDK that the manifest of a program opens or exports.
public record ModuleAccess(String module, String name, boolean opens) {
    /// Reads `Add-Opens` and `Add-Exports`. As `java -jar` does, it ignores what names no package.
    public static List<ModuleAccess> of(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            var manifest = Objects.requireNonNullElseGet(file.getManifest(), Manifest::new)
                    .getMainAttributes();
            return Stream.concat(
                            parse(manifest.getValue("Add-Opens"), true), parse(manifest.getValue("Add-Exports"), false))
                    .toList();
        }
    }

    private static Stream<ModuleAccess> parse(@Nullable String list, boolean opens) {
        return Stream.of(Objects.toString(list, "").split(" "))
                .map(each -> each.split("/", -1))
                .filter(parts -> parts.length == 2)
                .map(parts -> new ModuleAccess(parts[0], parts[1], opens))
                .filter(each -> ModuleLayer.boot()
                        .findModule(each.module)
                        .filter(it -> it.getPackages().contains(each.name))
                        .isPresent());
    }

    /// The same as an option of `java`.
    public String option() {
        return (opens ? "--add-opens=" : "--add-exports=") + module + "/" + name + "=ALL-UNNAMED";
    }
}
