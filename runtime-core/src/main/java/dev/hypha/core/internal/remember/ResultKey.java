package dev.hypha.core.internal.remember;

/// What a result is stored under.
///
/// @param fingerprint the hash of the [Fingerprint] with which the call has run
record ResultKey(CallKey call, long fingerprint) {
    /// Stands for the fingerprint in the first format, which has none.
    static final long UNRECORDED = 0;

    boolean isUnrecorded() {
        return fingerprint == UNRECORDED;
    }
}
