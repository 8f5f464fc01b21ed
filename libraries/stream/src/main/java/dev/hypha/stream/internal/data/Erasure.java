package dev.hypha.stream.internal.data;

/// Converts between the typed API and the engine, in which all events are objects.
public final class Erasure {
    private Erasure() {}

    // The API's type parameters ensure that a step only receives events of its type.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <T> T of(Object value) {
        return (T) value;
    }
}
