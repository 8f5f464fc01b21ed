package dev.hypha;

import dev.hypha.spi.ValueCodec;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// The frames of a [ThrowableData], together with facts about the throwable that are not among its components. They
/// are kept here because programs rely on the components of that record, so none can be added. As a list, this is
/// equal to its frames alone.
final class NotedFrames extends AbstractList<StackTraceElement> implements RandomAccess {
    private final List<StackTraceElement> frames;
    private final List<String> superclasses;
    private final boolean givenUp;
    private final Map<String, String> fields;
    private final @Nullable ValueCodec codec;

    NotedFrames(
            List<StackTraceElement> frames,
            List<String> superclasses,
            boolean givenUp,
            Map<String, String> fields,
            @Nullable ValueCodec codec) {
        this.frames = List.copyOf(frames);
        this.superclasses = List.copyOf(superclasses);
        this.givenUp = givenUp;
        this.fields = Map.copyOf(fields);
        this.codec = codec;
    }

    /// An unmodifiable copy that keeps these additional facts.
    static List<StackTraceElement> copyOf(List<StackTraceElement> frames) {
        return frames instanceof NotedFrames ? frames : List.copyOf(frames);
    }

    static List<String> superclasses(List<StackTraceElement> frames) {
        return frames instanceof NotedFrames noted ? noted.superclasses : List.of();
    }

    static Map<String, String> fields(List<StackTraceElement> frames) {
        return frames instanceof NotedFrames noted ? noted.fields : Map.of();
    }

    /// The caller's codec, if a field needs one.
    static @Nullable ValueCodec codec(List<StackTraceElement> frames) {
        return frames instanceof NotedFrames noted ? noted.codec : null;
    }

    static boolean isGivenUp(List<StackTraceElement> frames) {
        return frames instanceof NotedFrames noted && noted.givenUp;
    }

    @Override
    public StackTraceElement get(int index) {
        return frames.get(index);
    }

    @Override
    public int size() {
        return frames.size();
    }
}
