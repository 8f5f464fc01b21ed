package dev.hypha.spi;

import dev.hypha.spi.internal.FileLocations;
import dev.hypha.spi.internal.PlacedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// What a [dev.hypha.DataFile] stands for: a file of this machine or of a bucket, or one that is on its way. Its
/// methods are those of that class. Not for applications.
public interface FileContent {
    /// Names a file of the program.
    ///
    /// @param path the file or folder
    /// @return an object that equals any other of this path
    static FileContent of(Path path) {
        return PlacedFile.ofProgram(path);
    }

    /// Names a file or an object of the program.
    ///
    /// @param location a path, or `s3://bucket/key`
    /// @return an object that equals any other of this location
    static FileContent at(String location) {
        return FileLocations.at(location);
    }

    /// Lists files or objects.
    ///
    /// @param location a folder, or `s3://bucket/prefix`
    /// @return those that lie directly in it, by their names
    /// @throws IOException if that fails
    static List<FileContent> list(String location) throws IOException {
        return FileLocations.list(location);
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

    /// Gives it a lasting place, which may be in a bucket.
    ///
    /// @param location a path, or `s3://bucket/key`
    /// @return the target
    /// @throws IOException if that fails
    default FileContent saveAs(String location) throws IOException {
        return FileLocations.save(this, location);
    }
}
