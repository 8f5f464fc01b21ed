package dev.hypha.testkit.internal;

/// Assertions about messages and output.
public final class TextAssertions {
    private TextAssertions() {}

    /// Fails unless the text of an object contains each of some parts.
    public static void assertHas(Object whole, String... parts) {
        String text = String.valueOf(whole);
        for (String part : parts) {
            if (!text.contains(part)) {
                throw new AssertionError("'" + part + "' is not in: " + text);
            }
        }
    }
}
