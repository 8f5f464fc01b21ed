package dev.hypha.processes.internal.node;

import java.util.Locale;

/// Why a child has ended, as operators and metrics show it. `docs/processes.md` explains each.
enum EndReason {
    CRASHED(true),
    OUT_OF_MEMORY(true),
    EXITED(true),
    KILLED(true),
    TIMED_OUT(true),
    START_FAILED(true),
    STOPPED(false),
    REPLACED(false),
    DISPLACED(false),
    IDLE(false),
    CLOSED(false);

    final boolean isFault;

    EndReason(boolean isFault) {
        this.isFault = isFault;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
