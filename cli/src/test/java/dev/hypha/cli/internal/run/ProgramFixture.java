package dev.hypha.cli.internal.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.ProgramReader;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;

/// Reads programs in an empty folder, with a cache of their own.
abstract class ProgramFixture {
    final StringWriter said = new StringWriter();
    final Map<String, String> environment = new HashMap<>();
    final List<String> classPath = new ArrayList<>();

    @TempDir
    Path folder;

    Program read(Path file, String... dependencies) throws IOException {
        said.getBuffer().setLength(0);
        RunCache cache =
                RunCache.open(Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString()), InstantSource.system());
        return new ProgramReader(cache, new PrintWriter(said), environment)
                .read(List.of(file), classPath, List.of(dependencies), Optional.empty());
    }

    LaunchException refusal(Path file, String... dependencies) {
        return assertThrows(LaunchException.class, () -> read(file, dependencies));
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    /// @param entries the name and the text of each
    Path jar(String name, String... entries) throws IOException {
        Path jar = write(name, "");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (int each = 0; each < entries.length; each += 2) {
                zip.putNextEntry(new ZipEntry(entries[each]));
                zip.write(entries[each + 1].getBytes(UTF_8));
            }
        }
        return jar;
    }

    static String jarNames(Program program) {
        return program.jars().stream().map(jar -> jar.getFileName().toString()).collect(Collectors.joining(" "));
    }

    static String resource(Program program, String name) throws IOException {
        try (InputStream bytes = program.classes().getResourceAsStream(name)) {
            return bytes == null ? "missing" : new String(bytes.readAllBytes(), UTF_8);
        }
    }
}
