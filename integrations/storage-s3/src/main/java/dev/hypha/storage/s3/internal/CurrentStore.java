package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException.Kind;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The one store of this process. Its client is made on first use.
public final class CurrentStore implements ObjectStore.Provider {
    private static @Nullable S3Settings settings;
    private static @Nullable S3Store store;

    /// For [java.util.ServiceLoader].
    public CurrentStore() {}

    /// Sets the settings for all that is opened from now on. What is open keeps its client.
    public static synchronized void use(S3Settings next) {
        if (!next.equals(settings)) {
            if (settings != null) {
                NodeLog.of(CurrentStore.class)
                        .warn(
                                "the section s3 holds for all runtimes of this process, and changes from {} to {}",
                                settings.values(),
                                next.values());
            }
            settings = next;
            store = null;
        }
    }

    @Override
    public ObjectStore get() throws IOException {
        return store();
    }

    public static synchronized S3Store store() throws IOException {
        try {
            if (store == null) {
                store = new S3Store(settings == null ? S3Settings.ofVariables(System.getenv()) : settings);
            }
            return store;
        } catch (IllegalArgumentException e) {
            throw Kind.REFUSED.because("buckets cannot be used: " + e.getMessage());
        }
    }
}
