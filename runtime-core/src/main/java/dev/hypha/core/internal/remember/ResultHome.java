package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.internal.FileLocations;
import dev.hypha.spi.internal.FilePlace;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.PlacedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Where a scope remembers its results. Its text is the one that the program has given.
public sealed interface ResultHome permits FolderHome, BucketHome {
    static ResultHome of(Path folder) {
        return new FolderHome(folder);
    }

    /// Reads a path, or a prefix in a bucket.
    static ResultHome of(String location) {
        return ObjectPath.is(location)
                ? new BucketHome(FileLocations.prefixOf(location))
                : of(FileLocations.pathOf(location));
    }

    /// The same place, equal for all its spellings.
    ResultHome normalized();

    /// Whether somebody has deleted it as a whole.
    boolean isGone();

    /// Creates the place if it is missing.
    Pieces pieces();

    /// For one scope.
    KeptFiles files(FileDigests digests);

    /// The records of the results. They keep nothing open, and so need no closing.
    interface Pieces {
        CheckpointStore store();

        /// How many are worth loading together.
        int batchSize();

        /// Changes with the lists of pieces; empty if only a listing shows that.
        List<Long> changeTimes();

        void save(CheckpointKey piece, ByteBuffer content);

        /// Reads some bytes of a piece, which may be damaged. Empty if they are gone.
        Optional<byte[]> load(CheckpointKey piece, int position, int length);
    }

    /// The files of the results, each in `result-files/ID/NUMBER/NAME`. Thread safe.
    interface KeptFiles {
        String FOLDER = "result-files";

        /// How a file is known again; neither field has a space.
        record Mark(String version, String hash) {}

        /// Moves a result here.
        Mark keep(PlacedFile file, String id, String number) throws IOException;

        /// Returns empty if the file was changed or deleted.
        ///
        /// @throws IllegalStateException for an unknown version
        Optional<FilePlace> find(Mark mark, String id, String number, String name) throws IOException;
    }
}
