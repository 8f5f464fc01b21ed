package dev.hypha.durable.internal.data;

import dev.hypha.durable.DurableException;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Converts the results of functions.
public final class Results {
    public static final int BYTES_MAX = 8 << 20;
    private static final int FIRST_BYTES = 64;

    private Results() {}

    /// Encodes a result.
    ///
    /// @throws DurableException if the result cannot be stored
    @SuppressWarnings("unchecked") // the function made the result
    public static CheckedBytes write(FunctionDescriptor<?, ?> function, @Nullable Object result, ValueCodec values) {
        WireWriter out = new WireWriter(values.forStore((_, _) -> {}), ByteBuffer.allocate(FIRST_BYTES));
        try {
            ScopedValue.where(SharedValues.STORING, true)
                    .run(() -> ((FunctionDescriptor<?, Object>) function).writeResult(result, out));
        } catch (RuntimeException | Error e) {
            throw Errors.badValue("the result of " + function.name() + " cannot be stored: " + EncodedCall.reason(e));
        }
        ByteBuffer written = out.buffer().flip();
        if (written.remaining() > BYTES_MAX) {
            throw Errors.tooLarge("the result of " + function.name(), written.remaining(), BYTES_MAX);
        }
        return CheckedBytes.of(written);
    }

    /// Decodes a result.
    ///
    /// @throws DurableException if the bytes are damaged, or this version of the code cannot read them
    public static <R> @Nullable R read(
            FunctionDescriptor<?, R> function, String id, CheckedBytes result, ValueCodec values) {
        WireReader in = new WireReader(values.forStore((_, _) -> {}), result.content("the result of '" + id + "'"));
        try {
            @Nullable R value = function.readResult(in);
            in.expectEnd();
            return value;
        } catch (DurableException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new DurableException(
                    DurableException.Kind.UNUSABLE,
                    Errors.UNREADABLE,
                    "this process cannot read the result of '" + id + "': " + EncodedCall.reason(e)
                            + ". Give it the version of " + function.name() + " that the workers have");
        }
    }
}
