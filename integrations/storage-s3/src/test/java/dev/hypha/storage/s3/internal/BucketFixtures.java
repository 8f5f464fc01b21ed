package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Keeps the objects below a path as the files of a fixture.
public final class BucketFixtures {
    private BucketFixtures() {}

    public static void download(ObjectPath top, Path folder) throws IOException {
        for (StoredObject each : Server.store().list(top)) {
            Path file = folder.resolve(top.relativize(each.path()));
            Files.createDirectories(file.getParent());
            try (InputStream in = Server.store().open(each, 0)) {
                Files.copy(in, file);
            }
        }
    }

    /// Replaces all that is below the path.
    public static void upload(Path folder, ObjectPath top) throws IOException {
        Server.store()
                .delete(Server.store().list(top).stream()
                        .map(StoredObject::path)
                        .toList());
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                Server.store()
                        .save(
                                top.resolve(folder.relativize(each).toString().replace('\\', '/')),
                                Files.readAllBytes(each));
            }
        }
    }
}
