package dev.hypha.stream;

/// What a job does where the releases of Hypha differ. A job keeps its defaults in its checkpoints.
public enum StreamDefaults {
    /// As the manual describes it.
    CURRENT,

    /// As the second release did: the getters of a record add fields to its JSON, subfolders are not read, copies of
    /// files are, the clock does not wait after old events, and a late event counts in no sliding window.
    SECOND_RELEASE
}
