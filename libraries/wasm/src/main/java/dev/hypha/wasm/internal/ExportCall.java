package dev.hypha.wasm.internal;

import dev.hypha.Call;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.wasm.Metered;
import dev.hypha.wasm.WasmException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An export as its caller sees it. It never runs: the worker finds its own description by the id.
///
/// @param <R> the type of the result
public final class ExportCall<R> extends ExportDescriptor<R> {
    private final Function<Metered<byte[]>, R> reading;

    private ExportCall(String module, String export, Function<Metered<byte[]>, R> reading) {
        super(module, export, false);
        this.reading = reading;
    }

    /// Describes an export.
    ///
    /// @param reading makes the result of the output
    public static <R> ExportCall<R> of(String module, String export, Function<Metered<byte[]>, R> reading) {
        if (!ModuleCheck.EXPORT.matcher(export).matches()) {
            throw new IllegalArgumentException("HYP-WASM-005 '" + export + "' names no export that can be called;"
                    + " 'hypha unit describe " + module + "' lists them");
        }
        return new ExportCall<>(module, export, reading);
    }

    /// Describes a call, which needs its unit yet.
    public Call<R> call(byte[] input) {
        if (GuestThreads.isCurrent()) { // the guests would wait for each other's threads
            throw new WasmException("HYP-WASM-005 a host function calls " + name()
                    + ", and must not call WebAssembly; make both calls from a Java function");
        }
        return Call.of(this, input);
    }

    @Override
    public @Nullable Object invoke(byte[] input, @Nullable Object receiver) {
        throw new IllegalStateException(name() + " runs only in its unit");
    }

    @Override
    public void writeResult(@Nullable R result, WireWriter out) {
        throw new IllegalStateException("only a worker writes the result of " + name());
    }

    @Override
    public R readResult(WireReader in) {
        return reading.apply(readOutput(in));
    }
}
