package dev.hypha.bench.support;

/// Chooses the sizes of a benchmark. The build runs each one tiny, to check its results and not its times.
public final class Size {
    /// The system property that makes a run tiny.
    public static final String TINY = "hypha.bench.tiny";

    private Size() {}

    /// Whether this run is tiny.
    public static boolean isTiny() {
        return Boolean.getBoolean(TINY);
    }

    /// One of two sizes.
    public static int of(int full, int tiny) {
        return isTiny() ? tiny : full;
    }
}
