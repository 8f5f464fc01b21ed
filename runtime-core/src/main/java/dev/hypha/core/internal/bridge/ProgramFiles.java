package dev.hypha.core.internal.bridge;

import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.LocalDisk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Hashes the programs that are installed on this machine, so that `remember` notices when one changes. Thread safe.
public final class ProgramFiles {
    private static final int KNOWN_MAX = 1_000;
    private static final Map<Version, Long> KNOWN = new ConcurrentHashMap<>();

    private record Version(Path file, long bytes, FileTime modified) {}

    private ProgramFiles() {}

    /// The name by which a later run finds the program of a command. Empty for one that a call has made or
    /// received, and for Java, whose version changes no result.
    public static Optional<String> nameOf(ProcessBuilder program) {
        return firstWord(program.command()).filter(name -> isBare(name) || isInstalled(name, program));
    }

    /// `env NAME=VALUE program` is how a call gives its program a variable.
    private static Optional<String> firstWord(List<String> command) {
        Optional<String> first = command.stream().findFirst();
        return first.filter(word -> word.equals("env") || word.endsWith("/bin/env"))
                .flatMap(_ -> command.stream()
                        .skip(1)
                        .filter(word -> word.startsWith("-") || !word.contains("="))
                        .findFirst())
                .filter(word -> !word.startsWith("-"))
                .or(() -> first);
    }

    private static boolean isBare(String name) {
        return !name.contains("/") && !name.contains(File.separator);
    }

    private static boolean isInstalled(String name, ProcessBuilder program) {
        File file = new File(name);
        return (file.isAbsolute() || program.directory() == null)
                && Stream.of(
                                System.getProperty("java.io.tmpdir"),
                                LocalDisk.defaultFolder().toString(),
                                System.getProperty("java.home"))
                        .noneMatch(folder -> name.startsWith(new File(folder).getAbsolutePath() + File.separator));
    }

    /// The hash of the file that this JVM would start for a name. Empty if it finds none that it can read.
    public static OptionalLong hashOf(String name) {
        try {
            Optional<Path> file = find(name);
            return file.isPresent() ? OptionalLong.of(hashOf(file.get().toRealPath())) : OptionalLong.empty();
        } catch (IOException | InvalidPathException e) {
            return OptionalLong.empty();
        }
    }

    private static Optional<Path> find(String name) {
        Stream<String> folders = isBare(name)
                ? Stream.of(Objects.toString(System.getenv("PATH"), "").split(File.pathSeparator, -1))
                : Stream.of("");
        return folders.map(folder -> Path.of(folder).resolve(name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private static long hashOf(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        Version version = new Version(file, attributes.size(), attributes.lastModifiedTime());
        Long known = KNOWN.get(version);
        if (known != null) {
            return known;
        }
        long hash = HexFormat.fromHexDigitsToLong(Digest.of(file), 0, 2 * Long.BYTES);
        if (KNOWN.size() >= KNOWN_MAX) {
            KNOWN.clear();
        }
        KNOWN.put(version, hash);
        return hash;
    }
}
