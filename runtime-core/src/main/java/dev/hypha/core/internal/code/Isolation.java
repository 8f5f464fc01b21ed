package dev.hypha.core.internal.code;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Copies the arguments and results of calls that stay on a node, as if they had been sent to another machine. Values
/// that cannot change are not copied.
public record Isolation(ValueCodec values) {
    private static final int COPY_BYTES = 256;

    public static WireWriter writer(ValueCodec values) {
        return new WireWriter(values, ByteBuffer.allocate(COPY_BYTES));
    }

    /// Returns the arguments of a call, copied if necessary.
    public Object arguments(FunctionDescriptor<?, ?> function, Object arguments) {
        if (function.traits().argumentsImmutable()) {
            return arguments;
        }
        @SuppressWarnings("unchecked") // the call was made with this function's own argument record
        FunctionDescriptor<Object, ?> typed = (FunctionDescriptor<Object, ?>) function;
        WireWriter out = writer(values);
        typed.writeArguments(arguments, out);
        return typed.readArguments(new WireReader(values, out.buffer().flip()));
    }

    /// Returns the result of a function, copied if necessary.
    @Nullable
    public Object result(FunctionDescriptor<?, ?> function, @Nullable Object result) {
        if (result == null || function.traits().resultImmutable()) {
            return result;
        }
        @SuppressWarnings("unchecked") // the function made it
        FunctionDescriptor<?, Object> typed = (FunctionDescriptor<?, Object>) function;
        WireWriter out = writer(values);
        typed.writeResult(result, out);
        return typed.readResult(new WireReader(values, out.buffer().flip()));
    }
}
