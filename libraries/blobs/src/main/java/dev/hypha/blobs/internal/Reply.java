package dev.hypha.blobs.internal;

/// The answer to a step of an upload.
///
/// @param text the id of the upload for `GO_ON`, the reason for `REFUSED`
record Reply(Reply.Status status, String text) {
    /// `ABSENT` stands for a worker that has not answered, has restarted, or is of an older release.
    enum Status {
        GO_ON,
        KEPT,
        CLOSED,
        DAMAGED,
        REFUSED,
        ABSENT
    }

    static Reply of(Status status) {
        return new Reply(status, "");
    }
}
