package dev.hypha.stream.internal.files;

import java.util.Arrays;

/// A set of hashes, which numbers them in the order of their arrival. Not thread safe.
final class LongPlaces {
    private long[] hashes = new long[8];

    /// Open addressing: a place plus 1, or 0 where a slot is free.
    private int[] slots = new int[16];

    private int size;

    /// It uses the upper bits, because the lower ones have chosen the worker.
    private int slotOf(long hash) {
        int slot = (int) (hash >>> 32) & (slots.length - 1);
        while (slots[slot] != 0 && hashes[slots[slot] - 1] != hash) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    boolean has(long hash) {
        return slots[slotOf(hash)] != 0;
    }

    /// Returns the place of a hash, and adds it if it is new.
    int add(long hash) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * size);
            slots = new int[4 * size];
            for (int place = 0; place < size; place++) {
                slots[slotOf(hashes[place])] = place + 1;
            }
        }
        int slot = slotOf(hash);
        if (slots[slot] == 0) {
            hashes[size++] = hash;
            slots[slot] = size;
        }
        return slots[slot] - 1;
    }

    long at(int place) {
        return hashes[place];
    }

    int size() {
        return size;
    }
}
