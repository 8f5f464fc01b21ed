package dev.hypha.discovery;

/// Reports an invalid text for a way of discovery. The message starts with `HYP-DISC-007`, and contains the invalid
/// part and the expected form.
public final class DiscoverySpecException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final boolean namesWay;

    DiscoverySpecException(String spec, String detail) {
        super("HYP-DISC-007 '" + spec + "': " + detail);
        namesWay = spec.contains(":");
    }

    /// Whether the text begins with a word and a colon, as a way of discovery does.
    ///
    /// @return false if the message only lists the possible forms
    public boolean namesWay() {
        return namesWay;
    }
}
