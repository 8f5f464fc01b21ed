package dev.hypha.core.internal.code;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.Thresholds;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Decides which arguments and results are encoded or decoded by the thread that serves a connection.
///
/// Their types must run no code of the application, and the codec must be ready for them. It generates code for the
/// first value of a type, which takes seconds on a small share of a processor. A connection that is silent for so long
/// gets its node declared dead.
public final class InlineValues {
    /// Larger frames are decoded on a separate thread, so that they do not delay others.
    public static final int BYTES_MAX = Thresholds.of(16 * 1024, 0);

    /// What generated descriptors extend. Both have the types of the arguments and the result as their parameters.
    private static final List<Type> BASES = List.of(FunctionDescriptor.class, ProcessFunction.class);

    private static final ClassValue<Signature> SIGNATURES = new ClassValue<>() {
        @Override
        protected Signature computeValue(Class<?> descriptor) {
            try {
                return Signature.of(descriptor);
            } catch (LinkageError | TypeNotPresentException e) {
                return Signature.UNKNOWN; // a missing class only matters once there is such a value
            }
        }
    };

    private InlineValues() {}

    /// The types that a function passes to the codec. Its generated code encodes the others itself.
    ///
    /// @param isKnown false if the descriptor does not show them, so that any of its values may need the codec
    private record Signature(List<Type> arguments, @Nullable Type result, boolean isKnown) {
        static final Signature UNKNOWN = new Signature(List.of(), null, false);

        static Signature of(Class<?> descriptor) {
            if (!(descriptor.getGenericSuperclass() instanceof ParameterizedType base
                    && BASES.contains(base.getRawType())
                    && base.getActualTypeArguments()[0] instanceof Class<?> parameters)) {
                return UNKNOWN;
            }
            List<Type> arguments = new ArrayList<>();
            if (parameters.isRecord()) {
                for (RecordComponent each : parameters.getRecordComponents()) {
                    if (needsCodec(each.getType())) {
                        arguments.add(each.getGenericType());
                    }
                }
            }
            Type result = base.getActualTypeArguments()[1];
            return new Signature(List.copyOf(arguments), needsCodec(result) ? result : null, true);
        }

        private static boolean needsCodec(Type type) {
            if (!(type instanceof Class<?> plain)) {
                return type instanceof ParameterizedType || type instanceof GenericArrayType;
            }
            Class<?> content = plain.isArray()
                    ? plain.componentType()
                    : MethodType.methodType(plain).unwrap().returnType();
            return plain != String.class && !content.isPrimitive();
        }
    }

    /// Prepares the codec on another thread for all values of a function that runs on the event loop.
    ///
    /// @return done when that has ended. Its failure needs no report, because a call with such a value meets it too
    public static Future<?> prepare(FunctionDescriptor<?, ?> function, ValueCodec codec) {
        Signature signature = SIGNATURES.get(function.getClass());
        List<Type> types = new ArrayList<>(signature.arguments());
        if (signature.result() != null) {
            types.add(signature.result());
        }
        return types.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        () -> types.forEach(codec::prepare),
                        Thread.ofPlatform().daemon().name("hypha-codec-start")::start);
    }

    /// Whether the arguments can be encoded as late as their frame is written.
    public static boolean writesArguments(FunctionDescriptor<?, ?> function, ValueCodec codec) {
        if (!function.traits().argumentsPlain() || !function.traits().argumentsImmutable()) {
            return false;
        }
        Signature signature = SIGNATURES.get(function.getClass());
        List<Type> types = signature.arguments();
        for (int i = 0; i < types.size(); i++) {
            if (!codec.isReadyToWrite(types.get(i))) {
                return false;
            }
        }
        return signature.isKnown();
    }

    /// Whether the result can be encoded as late as its frame is written.
    public static boolean writesResult(FunctionDescriptor<?, ?> function, ValueCodec codec) {
        if (!function.traits().resultPlain() || !function.traits().resultImmutable()) {
            return false;
        }
        Signature signature = SIGNATURES.get(function.getClass());
        @Nullable Type type = signature.result();
        return type == null ? signature.isKnown() : codec.isReadyToWrite(type);
    }

    /// Whether the event loop may decode this result.
    public static boolean readsResult(FunctionDescriptor<?, ?> function, ValueCodec codec, WireReader in) {
        if (!function.traits().resultPlain()) {
            return false;
        }
        Signature signature = SIGNATURES.get(function.getClass());
        @Nullable Type type = signature.result();
        return type == null ? signature.isKnown() : codec.isReadyToRead(type, in);
    }

    /// Decodes arguments if the event loop may.
    ///
    /// @return null if it may not; the reader is then where it was
    public static @Nullable Object tryReadArguments(
            FunctionDescriptor<?, ?> function, ValueCodec codec, WireReader in) {
        if (!function.traits().argumentsPlain()) {
            return null;
        }
        Signature signature = SIGNATURES.get(function.getClass());
        List<Type> types = signature.arguments();
        if (types.isEmpty() && signature.isKnown()) {
            return function.readArguments(in);
        }
        int start = in.buffer().position();
        try {
            return function.readArguments(new WireReader(new IfReady(codec, types), in.buffer()));
        } catch (NotReadyException e) {
            in.buffer().position(start);
            return null;
        }
    }

    /// Asks the codec before each value, because its form is only known once those before it are read.
    private static final class IfReady implements ValueCodec {
        private final ValueCodec codec;
        private final List<Type> types;
        private int next;

        IfReady(ValueCodec codec, List<Type> types) {
            this.codec = codec;
            this.types = types;
        }

        @Override
        public @Nullable Object read(WireReader in) {
            if (next == types.size() || !codec.isReadyToRead(types.get(next++), in)) {
                throw new NotReadyException();
            }
            return codec.read(in);
        }

        @Override
        public void write(@Nullable Object value, WireWriter out) {
            codec.write(value, out);
        }

        @Override
        public @Nullable Object copy(@Nullable Object value) {
            return codec.copy(value);
        }
    }

    private static final class NotReadyException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotReadyException() {
            super(null, null, false, false);
        }
    }
}
