package dev.hypha.alerts.internal.watch;

/// Decides whether a function fails often enough on a node to tell someone. It never gets used to failures.
final class FailureRate {
    static final double SHARE = 0.05;

    private static final double FADE_SECONDS = 30;
    private static final int IN_A_ROW = 5;

    private double failed;
    private double attempts;
    private long failedInARow;
    private boolean isHigh;

    void add(long newSuccesses, long newFailures, double seconds) {
        double kept = Math.exp(-seconds / FADE_SECONDS);
        failed = failed * kept + (double) newFailures;
        attempts = attempts * kept + (double) (newFailures + newSuccesses);
        failedInARow = newSuccesses > 0 ? 0 : failedInARow + newFailures;
        // Less two standard deviations, so that chance does not lift a small share over the limit.
        boolean isSurelyHigh = failed - 2 * Math.sqrt(failed) >= SHARE * attempts && failed > 1;
        isHigh = isSurelyHigh || (isHigh && failed > 1 && share() >= SHARE * 0.7);
    }

    boolean isHigh() {
        return isHigh || failedInARow >= IN_A_ROW;
    }

    double share() {
        return attempts > 0 ? failed / attempts : 1;
    }
}
