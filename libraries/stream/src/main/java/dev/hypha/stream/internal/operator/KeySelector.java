package dev.hypha.stream.internal.operator;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.Batch;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.data.Shape;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Finds the key of an event.
///
/// @param isLong whether keys are of the type `Long`, which needs no objects
public record KeySelector(Function<Object, Object> function, Codec codec, boolean isLong) {
    public static final String NULL_KEY = "the key of an event is null; filter such events, or give them a key";

    public KeySelector {
        new Shape().with("key", codec).parts().forEach((path, type) -> {
            if (Set.of("Set", "Map", "byte[]").contains(type)) {
                throw new StreamException(
                        StreamException.Kind.PROGRAM,
                        path + " is a " + type + ", which cannot be part of a key; use a text or a List");
            }
        });
    }

    /// The same keys, in the partitions that their bytes give them, as timers have them.
    public KeySelector ofObjects() {
        return new KeySelector(function, codec, false);
    }

    Keys table() {
        if (!isLong) {
            return new ObjectKeys(this);
        }
        return new LongKeys(
                function instanceof ToLongFunction<?>
                        ? Erasure.of(function)
                        : event -> (Long) Objects.requireNonNull(function.apply(event), NULL_KEY));
    }

    Object[] of(Batch batch) {
        Object[] keys = batch.values(function);
        for (int row = 0; row < batch.size(); row++) {
            Objects.requireNonNull(keys[row], NULL_KEY);
        }
        return keys;
    }

    /// Begins the mail about one event with its key.
    ByteWriter mail(Object key, StepContext context) {
        byte[] bytes = codec.encode(key);
        return context.mail(Partitions.of(bytes)).block(bytes);
    }
}
