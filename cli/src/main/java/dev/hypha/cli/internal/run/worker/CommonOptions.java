package dev.hypha.cli.internal.run.worker;

import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.spi.internal.FileLocations;
import dev.hypha.spi.internal.ObjectPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The places of `--common`.
///
/// @param folders as absolute paths
/// @param bucket a prefix such as `s3://films/tmp`
public record CommonOptions(List<Path> folders, Optional<String> bucket) {
    /// Reads what the user has given.
    ///
    /// @throws IllegalArgumentException if a place is of no use
    public static CommonOptions of(List<String> places) {
        List<String> buckets = places.stream().filter(ObjectPath::is).toList();
        if (buckets.size() > 1) {
            throw new IllegalArgumentException("--common takes one prefix of a bucket, for the results; the objects of"
                    + " arguments may lie in any bucket of that store");
        }
        return new CommonOptions(
                places.stream()
                        .filter(each -> !ObjectPath.is(each))
                        .map(CommonOptions::folder)
                        .toList(),
                buckets.stream()
                        .findFirst()
                        .map(each -> FileLocations.prefixOf(each).toString()));
    }

    private static Path folder(String given) {
        Path folder = FileLocations.pathOf(given).toAbsolutePath().normalize();
        if (!Files.isDirectory(folder)) {
            throw new IllegalArgumentException("--common needs a folder that this machine has too, was " + given);
        } else if (folder.toString().contains(",")) {
            throw new IllegalArgumentException("--common needs a path without a comma, was " + folder);
        }
        return folder;
    }

    /// Gives them to the program's client.
    public void applyToClient(ClusterRuntimeBuilder builder) {
        builder.commonFolders(folders);
        bucket.ifPresent(builder::commonBucket);
    }

    /// A worker runs whatever code its program sends, so a list of servers would guard nothing.
    void applyToWorker(ClusterRuntimeBuilder builder) {
        builder.commonFolders(folders).storeServers(bucket.isPresent() ? List.of("*") : List.of());
    }
}
