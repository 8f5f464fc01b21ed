package dev.hypha.blobs;

import java.io.File;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Lists folders in which a node deletes files meanwhile, which `Files.walk` takes for an error.
public final class FileListing {
    private FileListing() {}

    /// The regular files at any depth.
    public static Stream<Path> below(Path folder) {
        File[] content = folder.toFile().listFiles();
        return content == null
                ? Stream.of(folder).filter(it -> it.toFile().isFile())
                : Stream.of(content).flatMap(each -> below(each.toPath()));
    }
}
