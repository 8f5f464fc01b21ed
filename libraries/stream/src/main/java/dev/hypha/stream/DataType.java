package dev.hypha.stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Codecs;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.util.stream.Stream;

/// A type with its type arguments, such as `List<View>`. Most methods also accept a plain class.
@SuppressWarnings("UnusedTypeParameter") // it lets the compiler match the type with its stream
public final class DataType<T> {
    private final JavaType type;
    private final StreamDefaults defaults;

    private DataType(JavaType type) {
        this(type, StreamDefaults.CURRENT);
    }

    private DataType(JavaType type, StreamDefaults defaults) {
        this.type = type;
        this.defaults = defaults;
    }

    /// A type without type arguments.
    public static <T> DataType<T> of(Class<T> type) {
        return new DataType<>(TypeFactory.defaultInstance()
                .constructType(MethodType.methodType(type).wrap().returnType()));
    }

    /// A generic type, as in `DataType<List<View>> views = DataType.of(List.class, DataType.of(View.class))`.
    public static <T> DataType<T> of(Class<? super T> raw, DataType<?> first, DataType<?>... more) {
        JavaType[] arguments = Stream.concat(Stream.of(first), Stream.of(more))
                .map(each -> each.type)
                .toArray(JavaType[]::new);
        return new DataType<>(TypeFactory.defaultInstance().constructParametricType(raw, arguments));
    }

    /// The class without its type arguments.
    public Class<?> raw() {
        return type.getRawClass();
    }

    /// The whole type, in a form that Jackson accepts.
    public Type type() {
        return type;
    }

    /// The defaults by which a source or a sink that gets this type reads or writes its values.
    public StreamDefaults defaults() {
        return defaults;
    }

    /// The same type for the sources and sinks of a job with some defaults.
    public DataType<T> with(StreamDefaults other) {
        return new DataType<>(type, other);
    }

    Codec codec() {
        return Codecs.of(type);
    }

    @Override
    public String toString() {
        return type.toCanonical();
    }
}
