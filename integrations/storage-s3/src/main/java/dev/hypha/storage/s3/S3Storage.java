package dev.hypha.storage.s3;

import dev.hypha.storage.s3.internal.CurrentStore;
import dev.hypha.storage.s3.internal.S3Settings;
import java.util.Map;

/// The settings of buckets, for a program without a configuration file. They hold for the whole process. Without them
/// and without a section `s3`, the variables `HYPHA_S3_*` apply.
public final class S3Storage {
    private S3Storage() {}

    /// Sets the settings for all stores, sources and sinks that are opened afterwards.
    ///
    /// @param settings by the keys of the section `s3`, such as `endpoint` and `keys-file`
    /// @throws IllegalArgumentException if one is unknown or wrong
    public static void configure(Map<String, String> settings) {
        CurrentStore.use(S3Settings.of(settings));
    }
}
