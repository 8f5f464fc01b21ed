package dev.hypha.spi;

import dev.hypha.spi.internal.LocalFile;
import java.io.IOException;
import java.nio.file.Path;

/// What a [dev.hypha.DataFile] stands for: a file of this machine, or one that is on its way. Its methods are those of
/// that class. Not for applications.
public interface FileContent {
    /// Names a file of the program.
    ///
    /// @param path the file or folder
    /// @return an object that equals any other of this path
    static FileContent of(Path path) {
        return LocalFile.ofProgram(path);
    }

    /// {@return the last part of its first path}
    String name();

    /// {@return where it is on this machine}
    Path path();

    /// Gives it a lasting place.
    ///
    /// @param target an absolute path
    /// @throws IOException if that fails
    void saveAs(Path target) throws IOException;
}
