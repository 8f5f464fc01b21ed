package dev.hypha.stream.internal.data;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The bytes of a key, for maps on the heap. Comparable, so that keys with the same hash are still found quickly.
public final class KeyBytes implements Comparable<KeyBytes> {
    public final byte[] bytes;
    private final int hash;

    public KeyBytes(byte[] bytes) {
        this.bytes = bytes;
        int mixed = 0;
        for (byte each : bytes) { // Arrays.hashCode gives many small numbers the same hash
            mixed = (mixed + each) * 0x9E3779B9;
        }
        this.hash = mixed;
    }

    @Override
    public int compareTo(KeyBytes other) {
        return Arrays.compare(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyBytes key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
