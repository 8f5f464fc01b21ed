package dev.hypha.pipeline;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// What references name, as their pipeline knows it: one value, or all buckets of a shuffle.
abstract sealed class Source permits Value, Shuffle {
    /// The same in all of its references.
    final String name;

    /// The references that the program has got.
    private final List<WeakReference<Object>> references = new ArrayList<>();

    boolean isReleased;

    Source(String name) {
        this.name = name;
    }

    /// What a call needs to read it.
    abstract List<Value> values();

    /// The key of a reference, with the present ids and workers.
    abstract String key();

    final void handOut(Object reference) {
        references.add(new WeakReference<>(reference));
        isReleased = false;
    }

    /// Gives up some references. It is released if the program has no other, as from a call that has passed it on.
    ///
    /// @param some compared by identity
    final void release(Set<Object> some) {
        if (references.stream().allMatch(each -> each.refersTo(null) || some.contains(each.get()))) {
            isReleased = true; // they stay, so that a further use can be refused
        } else {
            references.removeIf(each -> some.contains(each.get()));
        }
    }

    /// Whether the program may still have a reference. Only a garbage collection shows that it has none.
    final boolean isReferenced() {
        references.removeIf(each -> each.refersTo(null));
        return !references.isEmpty();
    }
}
