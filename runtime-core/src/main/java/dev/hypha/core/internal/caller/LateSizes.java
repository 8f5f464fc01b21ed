package dev.hypha.core.internal.caller;

/// Guesses the size of arguments that are encoded only when their call is written, such as texts, from the last two
/// calls of a connection. One large call alone so holds up no small one. Used by the thread that writes.
public final class LateSizes {
    private long function;
    private int last;
    private int expected;

    public void written(long ofFunction, int bytes) {
        expected = ofFunction == function ? Math.min(last, bytes) : 0;
        function = ofFunction;
        last = bytes;
    }

    public int expected(long ofFunction) {
        return ofFunction == function ? expected : 0;
    }
}
