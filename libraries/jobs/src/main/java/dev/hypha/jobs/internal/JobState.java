package dev.hypha.jobs.internal;

import java.util.Locale;

/// The state of a job, as its master knows it. Records of jobs contain these names.
public enum JobState {
    /// A driver works for the job, or is being started.
    RUNNING,
    /// The job waits until it is resumed.
    PAUSED,
    /// The job is to be cancelled, and its driver has not ended yet.
    CANCELLING,
    /// The job has ended with a result.
    DONE,
    /// The job has ended without a result.
    FAILED,
    /// The job was cancelled.
    CANCELLED;

    /// Whether no driver works for the job any more.
    public boolean isEnd() {
        return this == DONE || this == FAILED || this == CANCELLED;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The order for the driver of a job in this state.
    DriverOrder order() {
        return switch (this) {
            case RUNNING -> DriverOrder.GO;
            case PAUSED -> DriverOrder.PAUSE;
            case CANCELLING -> DriverOrder.CANCEL;
            case DONE, FAILED, CANCELLED -> DriverOrder.STOP;
        };
    }

    /// The state of a job whose driver last received an order.
    static JobState after(DriverOrder order) {
        return switch (order) {
            case GO, STOP -> RUNNING;
            case PAUSE -> PAUSED;
            case CANCEL -> CANCELLING;
        };
    }
}
