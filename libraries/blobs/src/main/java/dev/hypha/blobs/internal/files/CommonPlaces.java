package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What the user has declared of the places that a node has in common with others.
///
/// @param bucket the prefix below which workers write the results of this node's calls
public record CommonPlaces(List<Path> folders, Optional<ObjectPath> bucket, StoreServers servers) {}
