package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/// What sources and sinks in buckets have in common.
public final class Buckets {
    /// No real path begins so.
    private static final Path STAND_INS = Path.of("/.hypha-buckets").toAbsolutePath();

    private Buckets() {}

    /// A check that needs the store.
    @FunctionalInterface
    public interface Check {
        void run(ObjectStore store) throws IOException;
    }

    public static ObjectPath parse(String path) {
        try {
            return ObjectPath.parse(path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the path " + e.getMessage(), e);
        }
    }

    /// Refuses what can never work. Workers check their job at each recovery, so it must outlast a store that is down.
    public static void check(Check check) {
        try {
            check.run(ObjectStore.get());
        } catch (IOException e) {
            if (e instanceof ObjectStoreException known && known.kind() == ObjectStoreException.Kind.REFUSED) {
                throw new IllegalArgumentException(known.getMessage(), e);
            }
        }
    }

    /// A path that is never opened. With it, the rules for files find a job that would read its own results.
    public static Path standIn(ObjectPath path) {
        return STAND_INS.resolve(
                ObjectPath.localNames(path.bucket() + (path.key().isEmpty() ? "" : "/" + path.key())));
    }

    /// Lets a message name buckets instead of their stand-ins.
    public static String withBuckets(String message) {
        return message.replace(STAND_INS + File.separator, "s3://");
    }
}
