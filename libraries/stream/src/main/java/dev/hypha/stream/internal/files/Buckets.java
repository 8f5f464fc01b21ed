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

    private static final ScopedValue<Boolean> IS_ACCEPTED = ScopedValue.newInstance();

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

    /// Refuses what cannot work with today's settings, but not a store that is down.
    public static void check(Check check) {
        ObjectStore store;
        try {
            store = ObjectStore.get();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        try {
            if (!IS_ACCEPTED.orElse(false)) {
                check.run(store);
            }
        } catch (IOException e) {
            if (e instanceof ObjectStoreException known && known.kind() == ObjectStoreException.Kind.REFUSED) {
                throw new IllegalArgumentException(known.getMessage(), e);
            }
        }
    }

    /// Runs the checks of a job. They also precede each recovery, where a refusal of the store would end it for good.
    ///
    /// @param isAccepted whether the job has passed them at its submission, so that the store is not asked
    public static void checking(boolean isAccepted, Runnable checks) {
        ScopedValue.where(IS_ACCEPTED, isAccepted).run(checks);
    }

    /// A path that is never opened. With it, the rules for files find a job that would read its own results.
    public static Path standIn(ObjectPath path) {
        return STAND_INS.resolve(
                ObjectPath.localNames(path.bucket() + (path.key().isEmpty() ? "" : "/" + path.key())));
    }

    static boolean isStandIn(Path path) {
        return path.startsWith(STAND_INS);
    }

    /// Lets a message name buckets instead of their stand-ins.
    public static String withBuckets(String message) {
        return message.replace(STAND_INS + File.separator, "s3://");
    }
}
