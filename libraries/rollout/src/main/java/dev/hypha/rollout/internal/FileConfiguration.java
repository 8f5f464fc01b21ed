package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.StepContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Documents in files that all drivers can reach.
///
/// A driver prepares its write in a folder beside the file, confirms that it still drives, and then renames. Each
/// driver first deletes the folders of earlier ones. So a driver that was paused after its confirmation has nothing
/// left to rename.
final class FileConfiguration implements ConfigurationStore {

    @Override
    public Optional<byte[]> read(URI target) throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(target))) {
            byte[] bytes = in.readNBytes(Document.BYTES_MAX + 1);
            if (bytes.length > Document.BYTES_MAX) {
                throw new IOException(target + " is larger than the limit of " + Document.BYTES_MAX + " bytes");
            }
            return Optional.of(bytes);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean write(
            URI target, Optional<byte[]> content, Predicate<Optional<byte[]>> replaces, StepContext context)
            throws IOException, InterruptedException {
        Path named = Path.of(target);
        Path file = Files.exists(named) ? named.toRealPath() : named;
        Path parent = Objects.requireNonNull(file.getParent(), "the root is not a file");
        if (content.isEmpty() && Files.notExists(parent)) {
            return true;
        }
        String prefix = "." + file.getFileName() + ".hypha-";
        fenceEarlier(parent, prefix, context.token());
        Path folder = Files.createDirectory(parent.resolve(prefix + context.token()));
        try {
            Path staged = folder.resolve("staged");
            if (content.isPresent()) {
                stage(file, staged, content.get());
            }
            context.confirm();
            if (!replaces.test(read(target))) {
                return false;
            } else if (content.isPresent()) {
                Files.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
            } else if (Files.exists(file)) {
                Files.move(file, staged, StandardCopyOption.ATOMIC_MOVE);
            }
            return true;
        } finally {
            discard(folder);
        }
    }

    /// The new file has the owner and the permissions of the old one.
    private static void stage(Path file, Path staged, byte[] content) throws IOException {
        if (Files.exists(file)) {
            Files.copy(file, staged, StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.write(
                staged,
                content,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
    }

    private static void fenceEarlier(Path parent, String prefix, long token) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(
                parent, each -> each.getFileName().toString().startsWith(prefix))) {
            for (Path each : folders) {
                String owner = each.getFileName().toString().substring(prefix.length());
                if (owner.matches("\\d{1,18}") && Long.parseLong(owner) <= token) {
                    discard(each);
                }
            }
        }
    }

    private static void discard(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve("staged"));
        Files.deleteIfExists(folder);
    }
}
