package dev.hypha.wasm.internal;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.FunctionTraits;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.wasm.Metered;
import org.jspecify.annotations.Nullable;

/// What the caller's and the worker's description of an export have in common, so that they have the same id.
///
/// @param <R> the type of the result
abstract class ExportDescriptor<R> extends FunctionDescriptor<byte[], R> {
    private static final String SIGNATURE = "(byte[])byte[]";

    ExportDescriptor(String module, String export, boolean isIdempotent) {
        super(
                idOf(nameOf(module, export), SIGNATURE, 1),
                nameOf(module, export),
                SIGNATURE,
                // Both sides have their own arrays, which nothing changes.
                new FunctionTraits(1, isIdempotent, false, false, true, true, true, true));
    }

    static String nameOf(String module, String export) {
        return UnitNames.nameOf(module) + "." + export;
    }

    @Override
    public final void writeArguments(byte[] input, WireWriter out) {
        out.writeBytes(input);
    }

    @Override
    public final byte[] readArguments(WireReader in) {
        return readBytes(in);
    }

    static Metered<byte[]> readOutput(WireReader in) {
        return new Metered<>(readBytes(in), in.readLong());
    }

    private static byte[] readBytes(WireReader in) {
        byte @Nullable [] bytes = in.readBytes();
        if (bytes == null) {
            throw new WireException("HYP-WIRE-001 the bytes of a WebAssembly call are null");
        }
        return bytes;
    }
}
