package dev.hypha.pipeline;

import java.util.Collection;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// The inputs of a step, which are read as their calls can be spawned.
///
/// @param <T> what one call gets
interface Inputs<T> extends Iterator<T> {
    /// How many the user has given; 0 if that is not known.
    int total();

    /// How many of those one call gets.
    default int sizeOf(@Nullable Object input) {
        return 1;
    }

    /// Reports that the call for an input has ended.
    default void ended(@Nullable Object input) {}

    static int totalOf(Iterable<?> inputs) {
        return inputs instanceof Collection<?> all ? all.size() : 0;
    }

    static <T> Inputs<T> of(Iterable<? extends T> inputs) {
        Iterator<? extends T> rest = inputs.iterator();
        return new Inputs<>() {
            @Override
            public int total() {
                return totalOf(inputs);
            }

            @Override
            public boolean hasNext() {
                return rest.hasNext();
            }

            @Override
            public T next() {
                return rest.next();
            }
        };
    }
}
