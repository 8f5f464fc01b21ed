package dev.hypha.membership;

/// Estimates how slow this node itself is (Lifeguard's local health multiplier). A slow node probes less often and
/// waits longer, instead of suspecting the others.
final class LocalHealth {
    private static final int SCORE_MAX = 8;

    private int score;

    /// Records that a probe was answered.
    void improve() {
        score = Math.max(0, score - 1);
    }

    /// Records a sign that this node is slow.
    void worsen(int by) {
        score = Math.min(SCORE_MAX, score + by);
    }

    /// Extends a time in proportion to the slowness of this node.
    long scale(long millis) {
        return millis * (score + 1);
    }
}
