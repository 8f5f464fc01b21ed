package dev.hypha.core.internal.scheduling;

/// Decides how many carriers of virtual threads a JVM gets beyond its own. Not thread-safe.
///
/// Each call that a node lets compute gets one. If a new virtual thread still does not run, more are added in steps:
/// as many as calls compute, or far more if the carriers use no processor, and so are blocked.
public final class SpareCarriers {
    /// The time between two calls of [#stalled].
    public static final long STEP_NANOS = 200_000_000;

    /// Carriers stay for this long, so that the number does not change with each call.
    private static final long KEPT_NANOS = 1_000_000_000;

    private static final int BLOCKED_STEPS_MIN = 5;
    private static final int GROWTH = 4;
    private static final int COMPUTING_MAX = 256;
    private static final int BLOCKED_MAX = 4_096;

    private int forCalls;
    private long neededAt;
    private int forStalls;
    private int blockedSteps;

    /// Records how many carriers the nodes need for their calls.
    public void needed(int carriers, long now) {
        if (carriers >= forCalls || now - neededAt >= KEPT_NANOS) {
            forCalls = carriers;
            neededAt = now;
        }
    }

    /// Records that a new virtual thread has not run for another step.
    ///
    /// @param own the carriers that the JVM has by itself
    /// @param computing the calls that compute, including those that began before the node knew it
    /// @param areBlocked whether the carriers have used no processor in this step
    /// @param heapHasRoom whether more calls can be allowed to fill the heap at once
    public void stalled(int own, int computing, boolean areBlocked, boolean heapHasRoom) {
        blockedSteps = areBlocked ? blockedSteps + 1 : 0;
        int most = isBlocked() ? BLOCKED_MAX : GROWTH * own + (heapHasRoom ? Math.min(computing, COMPUTING_MAX) : 0);
        forStalls = Math.max(forStalls, Math.min(most, GROWTH * Math.max(own, forStalls)));
    }

    /// Records that the new thread has run.
    ///
    /// @param unused the number of carriers without a thread
    public void flows(int unused) {
        blockedSteps = 0;
        if (unused > forStalls) {
            forStalls = 0;
        }
    }

    public boolean isBlocked() {
        return blockedSteps >= BLOCKED_STEPS_MIN;
    }

    /// Whether the next steps will show that the carriers are blocked, unless they begin to work.
    public boolean mayBeBlocked() {
        return blockedSteps > 0;
    }

    public int count() {
        return forCalls + forStalls;
    }
}
