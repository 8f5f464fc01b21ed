package dev.hypha.discovery;

/// Reports an invalid text for a way of discovery. The message starts with `HYP-DISC-007`, and contains the invalid
/// part and the expected form.
public final class DiscoverySpecException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    DiscoverySpecException(String spec, String detail) {
        super("HYP-DISC-007 '" + spec + "': " + detail);
    }
}
