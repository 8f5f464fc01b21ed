package dev.hypha.alerts.replay;

/// A file is no series of times and values. The message has the file, the line, the text found there, and the remedy.
public final class ReplayException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReplayException(String problem) {
        super("HYP-ALERT-001 " + problem);
    }
}
