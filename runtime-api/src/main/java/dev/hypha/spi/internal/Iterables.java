package dev.hypha.spi.internal;

import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Streams the children of a JSON node, which Jackson itself can only from 2.19 on.
public final class Iterables {
    private Iterables() {}

    /// The elements, in their order.
    public static <T> Stream<T> stream(Iterable<T> elements) {
        return StreamSupport.stream(elements.spliterator(), false);
    }
}
