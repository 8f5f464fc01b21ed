package dev.hypha.core.internal.scheduling;

/// What a waiting call needs of files. It is asked under the lock of the queue, so nothing blocks. Its owner must
/// advance the queue when an answer changes.
public interface FileWait {
    /// Lets the files of the arguments travel, unless that was done.
    ///
    /// @return how many bytes that takes; [Long#MAX_VALUE] as long as that is unknown
    long request();

    /// Whether files no longer keep the call from starting.
    boolean isOver();
}
