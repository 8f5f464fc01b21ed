package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;

/// Marks the failure of a call that has found the heap full beside other calls. Its node runs fewer of them now, so an
/// idempotent call runs again without using an attempt. The mark is a suppressed exception, which older nodes only
/// show.
public final class CrowdedHeap {

    private static final String TYPE = "HYP-RUN-015";

    private CrowdedHeap() {}

    public static Failure.Threw mark(Failure.Threw failure) {
        return FailureNotes.add(failure, TYPE, "other calls shared the heap, and the node now runs fewer at once");
    }

    public static boolean isMarked(Failure failure) {
        return FailureNotes.has(failure, note -> note.type().equals(TYPE));
    }
}
