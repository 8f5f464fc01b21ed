package dev.hypha.blobs.internal.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The folders that a node has in common with other nodes, as its user has declared them. Thread safe.
final class CommonFolders {
    /// Absolute, and as they are written on all nodes. Each node may have other links behind them.
    private final List<Path> declared;

    CommonFolders(List<Path> declared) {
        this.declared = declared.stream().map(Path::normalize).toList();
    }

    List<Path> all() {
        return declared;
    }

    /// The path by which other nodes find a file; empty if it lies elsewhere, or is a link that leads elsewhere.
    Optional<Path> nameOf(Path file) {
        if (declared.isEmpty()) {
            return Optional.empty();
        }
        try {
            Path target = file.toRealPath();
            Path own = Files.isSymbolicLink(file)
                    ? Objects.requireNonNull(file.getParent()).toRealPath().resolve(file.getFileName())
                    : target;
            return asDeclared(target).flatMap(_ -> asDeclared(own));
        } catch (IOException e) {
            return Optional.empty(); // whoever reads it says why
        }
    }

    private Optional<Path> asDeclared(Path real) {
        for (Path each : declared) {
            try {
                Path top = each.toRealPath();
                if (real.startsWith(top)) {
                    return Optional.of(each.resolve(top.relativize(real)));
                }
            } catch (IOException e) {
                // This machine lacks that folder, and may have the others.
            }
        }
        return Optional.empty();
    }

    /// Returns the file that a peer has named.
    ///
    /// @throws IOException if it is missing, or not within these folders
    Path find(String name) throws IOException {
        Path path;
        try {
            path = Path.of(name);
        } catch (InvalidPathException e) {
            throw new IOException("this system cannot have that name", e);
        }
        if (declared.stream().noneMatch(path.normalize()::startsWith)
                || asDeclared(path.toRealPath()).isEmpty()) {
            throw new IOException("it lies outside of this node's common folders, " + declared);
        }
        return path;
    }

    /// Makes a client of NFS ask its server again, which it does when a folder is opened. It may otherwise remember
    /// for a minute that a name was missing.
    void refresh(String name) {
        try {
            openFoldersAbove(Path.of(name).normalize());
        } catch (IOException | InvalidPathException e) {
            // The next look at the file says what is wrong.
        }
    }

    private void openFoldersAbove(Path file) throws IOException {
        @Nullable Path parent = file.getParent();
        if (parent != null && declared.stream().anyMatch(parent::startsWith)) {
            openFoldersAbove(parent);
            try (var _ = Files.newDirectoryStream(parent)) {
                // Opening it is all.
            }
        }
    }
}
