package dev.hypha.blobs.internal;

/// A node does not take a blob. The message goes on after "node NAME", and ends with the remedy.
final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    Refusal(String message) {
        super(message, null, false, false);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
