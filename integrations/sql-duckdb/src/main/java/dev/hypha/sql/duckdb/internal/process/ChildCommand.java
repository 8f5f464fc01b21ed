package dev.hypha.sql.duckdb.internal.process;

import dev.hypha.core.internal.children.ParentWatch;
import dev.hypha.sql.internal.SqlSettings;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;

/// The command line of a child. Its class path has only the jars that it needs, and none of the application.
final class ChildCommand {
    private static final String MAIN = "dev.hypha.sql.duckdb.internal.child.ChildMain";

    /// A class of each jar. They are found as resources, because this process must not load DuckDB. The last four are
    /// optional, and unpack text files.
    private static final List<String> CLASSES = List.of(
            MAIN,
            "org.duckdb.DuckDBDriver",
            "dev.hypha.sql.SqlException",
            "dev.hypha.text.TextRows",
            "dev.hypha.Call",
            ParentWatch.class.getName(),
            "com.fasterxml.jackson.core.JsonFactory",
            "com.fasterxml.jackson.databind.JsonNode",
            "com.fasterxml.jackson.annotation.JsonValue",
            "org.apache.commons.compress.compressors.CompressorInputStream",
            "org.apache.commons.io.IOUtils",
            "org.tukaani.xz.XZ",
            "com.github.luben.zstd.Zstd");

    private static final Path NICE = Path.of("/usr/bin/nice");

    /// What the JVM and DuckDB need beside the memory that DuckDB counts.
    private static final long OVERHEAD_BYTES = 150_000_000;

    private final SqlSettings settings;
    private final String classPath;

    /// @param folder for copies of jars that lie within another one, as those of a Spring Boot application do
    ChildCommand(SqlSettings settings, Path folder) throws IOException {
        this.settings = settings;
        Set<String> entries = new LinkedHashSet<>();
        for (String name : CLASSES) {
            String resource = name.replace('.', '/') + ".class";
            @Nullable URL url = ChildCommand.class.getClassLoader().getResource(resource);
            if (url != null) {
                entries.add(entryOf(url, resource, folder).toString());
            }
        }
        classPath = String.join(File.pathSeparator, entries);
    }

    static Path entryOf(URL url, String resource, Path folder) throws IOException {
        String root = url.toString().substring(0, url.toString().length() - resource.length());
        if (root.startsWith("file:")) {
            return Path.of(URI.create(root));
        } else if (root.startsWith("jar:file:") && root.indexOf("!/") == root.length() - 2) {
            return Path.of(URI.create(root.substring("jar:".length(), root.length() - 2)));
        } else if (url.openConnection() instanceof JarURLConnection nested) {
            return copy(nested.getJarFile(), Files.createTempFile(folder, "library", ".jar"));
        }
        throw new IOException(url + " is in no jar or folder that another JVM could read");
    }

    private static Path copy(JarFile jar, Path target) throws IOException {
        try (JarOutputStream out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
            out.setLevel(0);
            for (JarEntry each : Collections.list(jar.entries())) {
                out.putNextEntry(new JarEntry(each.getName()));
                try (InputStream in = jar.getInputStream(each)) {
                    in.transferTo(out);
                }
            }
        }
        return target;
    }

    /// Returns a command without the environment of this process, which may contain secrets.
    ProcessBuilder in(Path folder) {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(NICE)) { // calls of the node go first
            command.addAll(List.of(NICE.toString(), "-n", "5"));
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-Xms16m",
                "-Xmn8m",
                "-Xmx" + settings.memoryBytes() / 2,
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Duser.timezone=UTC",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                classPath,
                MAIN,
                folder.toString(),
                Long.toString((settings.memoryBytes() - OVERHEAD_BYTES) / 10 * 7),
                Long.toString(settings.diskBytes())));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8"); // for the names of files
        return builder;
    }
}
