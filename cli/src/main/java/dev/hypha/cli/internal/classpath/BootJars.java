package dev.hypha.cli.internal.classpath;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// Unpacks the executable archives of Spring Boot, in which a class path finds neither classes nor libraries.
///
/// The script `hypha` runs it, and adds `classes` and `lib/*` of the new folder to the class path of the command.
final class BootJars {
    private static final Pattern CONTENT = Pattern.compile("(?:BOOT|WEB)-INF/((?:classes|lib)/.+)");

    private BootJars() {}

    /// Unpacks into a new temporary folder, and prints its name.
    ///
    /// @param arguments jars; those of other kinds are left out
    /// @throws IOException if the folder cannot be deleted after a failure
    public static void main(String[] arguments) throws IOException {
        Optional<Path> folder = Optional.empty();
        try {
            folder = Optional.of(UnpackedFolders.create(Path.of(System.getProperty("java.io.tmpdir"))));
            unpack(Stream.of(arguments).map(Path::of).toList(), folder.get());
            System.out.println("unpacked: " + folder.get());
        } catch (IOException e) {
            // The command may need nothing from these jars, so it goes on.
            System.err.println("hypha: " + ClassPathCheck.UNUSABLE + " " + String.join(", ", arguments)
                    + " cannot be unpacked into a temporary folder (" + e + "), so no function in there is found; make"
                    + " that folder writable, or give the application's plain jar");
            if (folder.isPresent()) {
                NodeFolder.deleteTree(folder.get());
            }
        }
    }

    static void unpack(List<Path> jars, Path folder) throws IOException {
        Files.createDirectories(folder.resolve("classes")); // it is on the class path in any case
        for (Path jar : jars) {
            ZipFile zip;
            try {
                zip = new ZipFile(jar.toFile());
            } catch (ZipException e) {
                continue; // ClassPathCheck reports it
            }
            try (zip) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    Matcher content = CONTENT.matcher(entry.getName());
                    if (!entry.isDirectory() && content.matches()) {
                        Path file = folder.resolve(content.group(1)).normalize();
                        if (!file.startsWith(folder)) {
                            throw new ZipException("its entry " + entry.getName() + " leads out of the folder");
                        }
                        try (InputStream bytes = zip.getInputStream(entry)) {
                            write(bytes, file);
                        }
                    }
                }
            }
        }
    }

    /// As on a class path, the first of two files wins, and lists of services add up.
    private static void write(InputStream bytes, Path file) throws IOException {
        Path parent = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        if (!Files.exists(file)) {
            Files.copy(bytes, file);
        } else if (parent.endsWith("META-INF/services")) {
            Files.writeString(file, "\n", StandardOpenOption.APPEND);
            Files.write(file, bytes.readAllBytes(), StandardOpenOption.APPEND);
        }
    }
}
