package dev.hypha.spi.internal;

/// Sizes at which code takes another path, which must give the same results.
///
/// The inputs of tests are small. So the build runs some tests again with the system property
/// `hypha.test.low-thresholds`, which sends these inputs along the paths of large ones. Nodes with and without it do
/// not work together.
public final class Thresholds {
    private static final boolean ARE_LOW = Boolean.getBoolean("hypha.test.low-thresholds");

    private Thresholds() {}

    /// Returns the value for a constant.
    ///
    /// @param usual the value in production
    /// @param forced one with which the inputs of tests take the other path
    public static int of(int usual, int forced) {
        return ARE_LOW ? forced : usual;
    }
}
