package dev.hypha.samples.dev;

import dev.hypha.security.PlaintextSecurity;
import dev.hypha.security.SecurityProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Which users of the machine can use a dev cluster.
enum DevAccess {
    OWN_USER,
    ALL_USERS;

    /// For each node, also for the console's: another user could take the port of a worker that was killed.
    SecurityProvider security() {
        return this == OWN_USER ? PlaintextSecurity.ownUserOnly() : PlaintextSecurity.loopbackOnly();
    }

    /// Creates the cluster's folder unless it exists.
    void createFolder(Path folder) throws IOException {
        if (this == OWN_USER
                && folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(folder);
        }
    }
}
