package dev.hypha.security.pem;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.spi.internal.AtomicFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/// Reads and writes files with certificates and keys. A file is written completely or not at all: the content is
/// written to a temporary file in the same folder, forced to disk, and the file is renamed.
///
/// Secrets are written with mode 0600. A secret is refused if anyone but the owner and the group can read it, or
/// anyone but the owner can write it. The group may read it because it does so in a Kubernetes volume with `fsGroup`.
/// If the file system has no such modes (Windows), nothing is checked.
public final class PemFiles {
    private static final Set<PosixFilePermission> OPEN_TO_OTHERS = EnumSet.of(
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE,
            PosixFilePermission.OTHERS_EXECUTE);

    private PemFiles() {}

    /// Reads a file that is not secret.
    ///
    /// @param file the file; symbolic links are followed
    /// @return its bytes, at most 1 MiB
    /// @throws SecurityRefusal `HYP-SEC-021` if it cannot be read, `HYP-SEC-020` if it is larger
    public static byte[] read(Path file) {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(PemParser.BYTES_MAX + 1);
        } catch (NoSuchFileException e) {
            throw new SecurityRefusal("HYP-SEC-021", "there is no file " + file + "; check the path", e);
        } catch (IOException e) {
            throw new SecurityRefusal(
                    "HYP-SEC-021",
                    "the file " + file + " cannot be read (" + reason(e) + "); check its owner and mode",
                    e);
        }
        if (bytes.length > PemParser.BYTES_MAX) {
            throw PemParser.tooLarge(file.toString());
        }
        return bytes;
    }

    /// Reads a file with a secret.
    ///
    /// @param file the file; symbolic links are followed
    /// @return its bytes
    /// @throws SecurityRefusal as [#read], and `HYP-SEC-022` if others can read or write it
    public static byte[] readSecret(Path file) {
        byte[] bytes = read(file);
        Set<PosixFilePermission> permissions;
        try {
            permissions = Files.getPosixFilePermissions(file);
        } catch (UnsupportedOperationException e) { // this file system has no modes
            return bytes;
        } catch (IOException e) {
            throw new SecurityRefusal("HYP-SEC-021", "the mode of " + file + " cannot be read; check its owner", e);
        }
        for (PosixFilePermission permission : permissions) {
            if (OPEN_TO_OTHERS.contains(permission)) {
                throw new SecurityRefusal(
                        "HYP-SEC-022",
                        "the secret in " + file + " can be read by other users, its mode is "
                                + PosixFilePermissions.toString(permissions) + ": run 'chmod 600 " + file
                                + "' (in Kubernetes: defaultMode 0440 and fsGroup), and replace it if others may have"
                                + " seen it");
            }
        }
        return bytes;
    }

    /// Writes a file that everyone may read.
    ///
    /// @param file the file, replaced if it exists
    /// @param text the content
    /// @throws SecurityRefusal `HYP-SEC-021` if it cannot be written
    public static void write(Path file, String text) {
        replace(file, text, "rw-r--r--");
    }

    /// Writes a secret, with mode 0600.
    ///
    /// @param file the file, replaced if it exists
    /// @param text the content
    /// @throws SecurityRefusal `HYP-SEC-021` if it cannot be written
    public static void writeSecret(Path file, String text) {
        replace(file, text, AtomicFiles.SECRET);
    }

    /// Creates an empty file that only its owner can use, unless it exists.
    ///
    /// @param file the file
    /// @throws SecurityRefusal `HYP-SEC-021` if it cannot be created
    public static void createSecret(Path file) {
        try {
            Files.createFile(file, AtomicFiles.attributes(file, AtomicFiles.SECRET));
        } catch (FileAlreadyExistsException e) {
            return; // by another process, a moment ago
        } catch (IOException e) {
            throw new SecurityRefusal("HYP-SEC-021", "the file " + file + " cannot be created (" + reason(e) + ")", e);
        }
    }

    /// Creates a folder, and its parents, that only the owner can use. An existing folder is not changed.
    ///
    /// @param folder the folder
    /// @throws SecurityRefusal `HYP-SEC-021` if it cannot be created
    public static void createFolder(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder, AtomicFiles.attributes(folder, "rwx------"));
            }
        } catch (IOException e) {
            throw new SecurityRefusal(
                    "HYP-SEC-021", "the folder " + folder + " cannot be created (" + reason(e) + ")", e);
        }
    }

    /// Removes a folder that was created but is not needed. A folder with files in it is not removed.
    ///
    /// @param folder the folder
    public static void deleteIfEmpty(Path folder) {
        try {
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            // It has files, or an earlier failure is the one to report.
        }
    }

    private static void replace(Path file, String text, String mode) {
        try {
            AtomicFiles.replace(file, text, mode);
        } catch (IOException e) {

            throw new SecurityRefusal(
                    "HYP-SEC-021",
                    "the file " + file + " cannot be written (" + reason(e) + "); check its folder and the free"
                            + " space on the disk",
                    e);
        }
    }

    private static String reason(IOException e) {
        return e.getClass().getSimpleName();
    }
}
