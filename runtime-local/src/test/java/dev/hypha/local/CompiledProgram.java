package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/// Builds the versions of a program that a test edits.
final class CompiledProgram {
    private static final String IMPORTS =
            "import module java.base; import dev.hypha.*; import dev.hypha.annotations.*;";

    private CompiledProgram() {}

    /// Writes files into a new folder, and compiles the sources there. In them, `@F` marks a function.
    static Path compile(Path parent, Map<String, String> files) throws IOException {
        Path folder = Files.createTempDirectory(parent, "classes");
        List<String> arguments = new ArrayList<>(
                List.of("-g", "-proc:full", "-cp", System.getProperty("java.class.path"), "-d", folder.toString()));
        for (var each : files.entrySet()) {
            Path file = folder.resolve(each.getKey());
            String text = each.getValue();
            if (each.getKey().endsWith(".java")) {
                arguments.add(file.toString());
                text = text.replaceFirst("^(package .*?;)?", "$0" + IMPORTS)
                        .replace("@F", "@DistributedFunction(idempotent = true)");
            }
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
        run("javac", arguments.toArray(String[]::new));
        return folder;
    }

    /// Packs a subfolder into a new jar.
    static Path pack(Path classes, String subfolder) throws IOException {
        Path jar = Files.createTempFile(classes.getParent(), "packed ", ".jar");
        run("jar", "cf", jar.toString(), "-C", classes.toString(), subfolder);
        return jar;
    }

    private static void run(String tool, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments), output::toString);
    }

    static URLClassLoader load(Path... classPath) throws IOException {
        URL[] urls = new URL[classPath.length];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath[i].toUri().toURL();
        }
        return new URLClassLoader(urls, CompiledProgram.class.getClassLoader());
    }
}
