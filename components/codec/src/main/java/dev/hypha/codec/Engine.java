package dev.hypha.codec;

import org.jspecify.annotations.Nullable;

/// A Fory instance for one direction. Only one thread may use it at a time.
///
/// An instance is never used for both directions: after it has read other versions of a record, it silently writes
/// that record differently.
abstract sealed class Engine permits Encoder, Decoder {
    private final Nesting[] nestings;
    private int level;
    private boolean sound = true;

    Engine(Nesting[] nestings) {
        JdkAccess.require();
        this.nestings = nestings;
    }

    /// The codec for values that a user's codec writes and reads.
    Nesting nested() {
        int next = level + 1;
        if (next >= nestings.length) {
            throw WireErrors.limit("a nesting of codecs", next, "CODEC_NESTING_MAX", nestings.length - 1L);
        }
        return nestings[next];
    }

    /// Whether it may be used again. Fory cleans up after a failed read, which a peer can cause deliberately, but
    /// not after a failed write or a stack overflow.
    boolean isSound() {
        return sound;
    }

    void start(int atLevel) {
        level = atLevel;
    }

    void spoil() {
        sound = false;
    }

    static boolean hasOverflown(Throwable thrown) {
        @Nullable Throwable cause = thrown;
        for (int i = 0; cause != null && i < WireErrors.CAUSES_MAX; i++) {
            if (cause instanceof StackOverflowError) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
