package dev.hypha.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.core.FunctionInfo;
import dev.hypha.spi.FunctionDescriptor;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the [ApplicationVersion] of a worker in the jars and folders that contain its functions.
final class ApplicationCode {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationCode.class);

    /// The checksum of each jar or folder of a class loader. A node that starts later in the same process still runs
    /// the classes that were loaded first.
    private static final Map<ProtectionDomain, Optional<Integer>> CHECKSUMS = new WeakHashMap<>();

    private ApplicationCode() {}

    /// Reads the classes in the background. This cannot wait until somebody asks, as the next build replaces them.
    static CompletableFuture<ApplicationVersion> read(
            Optional<String> configured, Collection<FunctionDescriptor<?, ?>> functions) {
        return CompletableFuture.supplyAsync(
                () -> of(
                        configured,
                        functions.stream()
                                .filter(function -> !FunctionInfo.isInternal(function.name()))
                                .<Class<?>>map(Object::getClass)
                                .toList()),
                Thread::startVirtualThread);
    }

    /// @param classes some classes of each jar or folder of the application
    static ApplicationVersion of(Optional<String> configured, List<Class<?>> classes) {
        String versions = classes.stream()
                .map(each -> each.getPackage().getImplementationVersion())
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return new ApplicationVersion(
                configured.or(() -> Optional.of(versions).filter(text -> !text.isBlank())),
                classes.stream()
                        .flatMap(each -> checksum(each).stream())
                        .distinct()
                        .reduce(Integer::sum)
                        .map(HexFormat.of()::toHexDigits));
    }

    private static synchronized Optional<Integer> checksum(Class<?> member) {
        return CHECKSUMS.computeIfAbsent(member.getProtectionDomain(), _ -> {
            try {
                return readChecksum(member);
            } catch (IOException | URISyntaxException | RuntimeException e) {
                LOG.debug("the classes beside {} cannot be read", member.getName(), e);
                return Optional.empty();
            }
        });
    }

    /// A sum depends neither on the order of files nor on their times, which differ between builds of the same code.
    private static Optional<Integer> readChecksum(Class<?> member) throws IOException, URISyntaxException {
        String path = member.getName().replace('.', '/') + ".class";
        @Nullable URL url = member.getResource("/" + path);
        if (url != null && url.getProtocol().equals("file")) {
            Path root = Path.of(url.toURI());
            for (int level = Path.of(path).getNameCount(); level > 0; level--) {
                root = Objects.requireNonNull(root.getParent());
            }
            return Optional.of(ofFolder(root, path.contains("/")));
        }
        if (url != null && url.openConnection() instanceof JarURLConnection connection) {
            connection.setUseCaches(false); // a cached jar is shared, and must not be closed
            try (JarFile jar = connection.getJarFile()) {
                return Optional.of(jar.stream()
                        .filter(entry -> entry.getName().endsWith(".class"))
                        .mapToInt(entry -> ofClass(entry.getName(), entry.getCrc()))
                        .sum());
            }
        }
        return Optional.empty();
    }

    /// @param hasPackages false for a program without packages, whose class path may be a whole home folder
    private static int ofFolder(Path root, boolean hasPackages) throws IOException {
        try (Stream<Path> files = Files.walk(root, hasPackages ? Integer.MAX_VALUE : 1)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .mapToInt(file ->
                            ofClass(root.relativize(file).toString().replace(File.separatorChar, '/'), crc(file)))
                    .sum();
        }
    }

    private static int ofClass(String path, long crc) {
        return (int) crc((path + " " + crc).getBytes(UTF_8));
    }

    private static long crc(Path file) {
        try {
            return crc(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }
}
