package dev.hypha;

import dev.hypha.spi.FileContent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A file or a folder as an argument or a result of a call, also within records and collections. It streams from disk
/// to disk, and takes no heap. Caller and workers need the artifact `blobs`; the guide is `docs/files.md`. Thread safe.
///
/// ```java
/// @DistributedFunction(idempotent = true)
/// static DataFile toMp4(DataFile video) throws IOException, InterruptedException {
///     Path out = TaskContext.current().folder().resolve("out.mp4");
///     TaskContext.current().run("ffmpeg", "-i", video, out);
///     return DataFile.of(out);
/// }
/// ```
///
/// A function gets a read-only copy, which ends with its attempt. The caller gets a result in a temporary folder. It
/// is deleted with its scope, or else with the call or the runtime that has spawned it, unless it was saved.
public final class DataFile {
    private final FileContent content;

    private DataFile(FileContent content) {
        this.content = content;
    }

    /// Names a file or a folder, without reading it. A call fails if it is missing at `spawn`, or changes before it
    /// has travelled.
    ///
    /// @param path the file, or a folder with all that it contains
    /// @return an object that equals any other of this path
    public static DataFile of(Path path) {
        return new DataFile(FileContent.of(path));
    }

    /// Names a file, a folder or an object of a bucket, without reading it. An object needs the artifact `storage-s3`
    /// on this node alone. A call gets the version that the store has at `spawn`, and fails if that is gone before
    /// it has travelled.
    ///
    /// @param location a path, or `s3://bucket/key` without any escaping
    /// @return an object that equals any other of this location
    /// @throws IllegalArgumentException for another kind of address
    public static DataFile at(String location) {
        return new DataFile(FileContent.at(location));
    }

    /// Lists the files in a folder, or the objects below a prefix that have no further slash in their keys. Each
    /// object stands for the version that was listed.
    ///
    /// @param location a path, or `s3://bucket/prefix`
    /// @return them in the order of their names, without folders
    /// @throws IOException also if the folder is missing, or no key has that prefix
    /// @throws IllegalArgumentException for another kind of address
    public static List<DataFile> list(String location) throws IOException {
        return FileContent.list(location).stream().map(DataFile::new).toList();
    }

    /// The last part of the path from which it was made, on whichever node.
    ///
    /// @return such as `holiday.avi`
    public String name() {
        return content.name();
    }

    /// Where it is on this machine. That changes when [#saveAs] moves a result. An object is downloaded first.
    ///
    /// @return an absolute path
    /// @throws java.io.UncheckedIOException if that download fails
    /// @throws IllegalStateException in the constructor of a record that is on its way to another node
    public Path path() {
        return content.path();
    }

    /// Gives it a lasting place, and creates the folders above that. The target appears whole or not at all. A result
    /// is moved if that is possible, and any other file is copied.
    ///
    /// @param target its new path. A file there is replaced; a folder only if this one has all of its names
    /// @return the target
    /// @throws IOException if the target cannot be written or replaced, or this file is gone
    public DataFile saveAs(Path target) throws IOException {
        content.saveAs(target.toAbsolutePath());
        return of(target);
    }

    /// The same for a target that may be an object of a bucket. What lies in that store already is copied within it.
    ///
    /// @param location a path, or `s3://bucket/key`. An object there is replaced
    /// @return the target
    /// @throws IOException also if a folder should become an object
    /// @throws IllegalArgumentException for another kind of address
    public DataFile saveAs(String location) throws IOException {
        return new DataFile(content.saveAs(location));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DataFile file && content.equals(file.content);
    }

    @Override
    public int hashCode() {
        return content.hashCode();
    }

    /// Its path, or its location in a bucket.
    @Override
    public String toString() {
        return content.toString();
    }
}
