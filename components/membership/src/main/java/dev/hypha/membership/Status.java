package dev.hypha.membership;

/// The claimed status of a node. The order of the constants is part of the wire format.
enum Status {
    ALIVE,
    SUSPECT,
    DEAD,
    LEFT;

    private static final Status[] ALL = values();

    static int count() {
        return ALL.length;
    }

    static Status of(int ordinal) {
        return ALL[ordinal];
    }

    /// Whether a node of this status counts as present.
    boolean isPresent() {
        return this == ALIVE || this == SUSPECT;
    }
}
