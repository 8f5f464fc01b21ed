package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.UnitExports;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.FunctionTraits;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.Services;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Stands for the function of a call that was found by its id. It reads the result if this process has the function,
/// and checks its type. So a failure can be returned also without the function, or with arguments that cannot be read.
final class FoundFunction<R> extends FunctionDescriptor<Object, R> {
    private static final FunctionTraits UNKNOWN =
            new FunctionTraits(0, false, false, false, false, false, false, false);

    private final Optional<FunctionDescriptor<?, ?>> known;
    private final Class<R> type;
    private final ValueCodec values;

    @SuppressWarnings("unchecked") // the class of a primitive type is typed by its box
    private FoundFunction(CallKind kind, Optional<FunctionDescriptor<?, ?>> known, Class<R> type, ValueCodec values) {
        super(
                kind.functionId(),
                kind.function(),
                known.map(FunctionDescriptor::signature).orElse(""),
                known.map(FunctionDescriptor::traits).orElse(UNKNOWN));
        this.known = known;
        this.values = values;
        this.type = (Class<R>) MethodType.methodType(type).wrap().returnType();
    }

    /// The call with its stored options and arguments, as far as they can be read.
    static <R> Call<R> callOf(EncodedCall stored, Class<R> type, CallHost host) {
        Optional<FunctionDescriptor<?, ?>> known =
                host.function(stored.kind().functionId()).or(() -> exportOf(stored.kind(), type));
        FoundFunction<R> function = new FoundFunction<>(stored.kind(), known, type, host.values());
        try {
            return stored.read(function, host.values());
        } catch (DurableException e) {
            return Call.of(function, List.of());
        }
    }

    /// The codec for the outcome of a function. That of a found one belongs to the unit that has looked for it.
    static ValueCodec valuesOf(FunctionDescriptor<?, ?> function, CallHost host) {
        return function instanceof FoundFunction<?> found ? found.values : host.valuesOf(function);
    }

    private static Optional<FunctionDescriptor<?, ?>> exportOf(CallKind kind, Class<?> type) {
        return kind.unit().isEmpty()
                ? Optional.empty()
                : Services.load(UnitExports.class).stream()
                        .flatMap(each -> each.find(kind.functionId(), kind.function(), kind.unit(), type).stream())
                        .findFirst();
    }

    @SuppressWarnings("unchecked") // arguments come from its readArguments, and results are checked
    private FunctionDescriptor<Object, Object> real() {
        return (FunctionDescriptor<Object, Object>) known.orElseThrow(
                () -> new IllegalStateException("it has no function with this name, signature and version"));
    }

    @Override
    public @Nullable Object invoke(Object arguments, @Nullable Object receiver) throws Throwable {
        return real().invoke(arguments, receiver);
    }

    @Override
    public void writeArguments(Object arguments, WireWriter out) {
        real().writeArguments(arguments, out);
    }

    @Override
    public Object readArguments(WireReader in) {
        return real().readArguments(in);
    }

    @Override
    public void writeResult(@Nullable R result, WireWriter out) {
        real().writeResult(result, out);
    }

    @Override
    public @Nullable R readResult(WireReader in) {
        @Nullable Object result = real().readResult(new WireReader(values.forStore((_, _) -> {}), in.buffer()));
        if (result != null && !type.isInstance(result)) {
            throw Errors.badValue(
                    "the result of " + name() + " is a " + result.getClass().getName() + ", but Durable.find was given "
                            + type.getName() + "; give it the class of the result");
        }
        return type.cast(result);
    }

    @Override
    public @Nullable Class<?> receiverType() {
        return known.isEmpty() ? null : real().receiverType();
    }

    @Override
    public @Nullable Class<?> checkpointType() {
        return known.isEmpty() ? null : real().checkpointType();
    }
}
