package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.spi.internal.AtomicFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Documents in files that all drivers can reach.
///
/// A driver prepares its write in a folder beside the file, confirms that it still drives, and then renames. Each
/// driver first deletes the folders of earlier ones. So a driver that was paused after its confirmation has nothing
/// left to rename.
///
/// A rename would cut hard links, and give the file to the driver's user if that may not change owners. Such a file is
/// written in place, through a hard link in the same folder, which later drivers delete too.
record FileConfiguration(AllowList allowed) implements ConfigurationStore {
    private static final int OWNER_MAY_WRITE = 0200;

    @Override
    public Optional<byte[]> read(URI target) throws IOException {
        try (InputStream in = Files.newInputStream(allowed.realPath(Path.of(target)))) {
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
        Path file = allowed.realPath(Path.of(target));
        Path parent = Objects.requireNonNull(file.getParent(), "the root is not a file");
        if (content.isEmpty() && Files.notExists(parent)) {
            return true;
        } else if (Files.notExists(parent)) {
            throw new IOException(missingFolder(file));
        } else if (!Files.isWritable(parent)) {
            throw new IOException(closedFolder(file));
        }
        String prefix = "." + file.getFileName() + ".hypha-";
        fenceEarlier(parent, prefix, context.token());
        Path folder = Files.createDirectory(parent.resolve(prefix + context.token()));
        try {
            Path staged = folder.resolve("staged");
            boolean inPlace = content.isPresent() && !stage(file, staged, content.get());
            context.confirm();
            if (!replaces.test(read(target))) {
                return false;
            } else if (inPlace) {
                overwrite(staged, content.orElseThrow());
            } else if (content.isPresent()) {
                AtomicFiles.rename(staged, file);
            } else if (Files.exists(file)) {
                AtomicFiles.rename(file, staged);
            }
            AtomicFiles.flushFolderOrWarn(parent);
            return true;
        } finally {
            discard(folder);
        }
    }

    /// Says at submission what would keep a write from succeeding. An earlier step may still mend the folder.
    void review(URI target, Review review) {
        try {
            Path file = allowed.realPath(Path.of(target));
            Path parent = Objects.requireNonNullElse(file.getParent(), file);
            if (Files.notExists(parent)) {
                review.warn(missingFolder(file));
            } else if (!Files.isWritable(parent)) {
                review.warn(closedFolder(file));
            } else if (Files.isRegularFile(file)
                    && !Files.isWritable(file)
                    && !Files.getOwner(file).getName().equals(System.getProperty("user.name"))) {
                review.warn(file + " belongs to " + Files.getOwner(file) + ", and the driver's user may not write it");
            } else if (Files.isRegularFile(file) && hasOtherNames(file)) {
                review.warn(file + " has hard links, so it is written in place and changes under all its names");
            }
        } catch (IOException | IllegalArgumentException e) {
            review.refuse(Texts.of(e));
        }
    }

    private static String missingFolder(Path file) {
        return "the folder of " + file + " does not exist, so the file cannot be written; create it";
    }

    private static String closedFolder(Path file) {
        return "the driver's user may not write to the folder of " + file + ", where it prepares the change; allow it";
    }

    /// Prepares a file with the content, and with the owner and the mode of the old one.
    ///
    /// @return false if it has prepared a hard link to the old one instead
    private static boolean stage(Path file, Path staged, byte[] content) throws IOException {
        if (!Files.exists(file) || !isUnix(file)) {
            if (Files.exists(file)) {
                Files.copy(file, staged, StandardCopyOption.COPY_ATTRIBUTES);
            }
            overwrite(staged, content, StandardOpenOption.CREATE);
            return true;
        }
        int mode = (int) Files.getAttribute(file, "unix:mode");
        if (!hasOtherNames(file)) {
            // If the owner cannot be set, this says nothing and skips the mode too.
            Files.copy(file, staged, StandardCopyOption.COPY_ATTRIBUTES);
            if (Files.readAttributes(staged, "unix:uid,gid").equals(Files.readAttributes(file, "unix:uid,gid"))) {
                setMode(staged, mode | OWNER_MAY_WRITE);
                overwrite(staged, content);
                setMode(staged, mode);
                return true;
            }
            Files.delete(staged);
        }
        if (!Files.isWritable(file)) {
            PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class);
            throw new IOException(file + " belongs to " + old.owner() + ":" + old.group() + " with mode "
                    + "%04o".formatted(mode & 07777) + ", so the driver's user may not write it, and a new file would"
                    + " lose its " + (hasOtherNames(file) ? "hard links" : "owner") + "; let that user write it");
        }
        Files.createLink(staged, file);
        return false;
    }

    /// Some mounted file systems have fixed modes, and refuse any attempt to set one.
    private static void setMode(Path file, int mode) throws IOException {
        if ((int) Files.getAttribute(file, "unix:mode") != mode) {
            Files.setAttribute(file, "unix:mode", mode);
        }
    }

    private static boolean isUnix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /// A link that a dead driver has left does not count, because [#fenceEarlier] has deleted it.
    private static boolean hasOtherNames(Path file) throws IOException {
        return isUnix(file) && (int) Files.getAttribute(file, "unix:nlink") > 1;
    }

    /// Cuts the file only after the write, so that a reader never finds it empty.
    private static void overwrite(Path file, byte[] content, StandardOpenOption... more) throws IOException {
        try (FileChannel channel = FileChannel.open(file, EnumSet.of(StandardOpenOption.WRITE, more))) {
            for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining(); ) {
                channel.write(rest);
            }
            channel.truncate(content.length).force(true);
        }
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
