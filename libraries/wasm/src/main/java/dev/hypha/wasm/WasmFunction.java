package dev.hypha.wasm;

import dev.hypha.Call;
import dev.hypha.wasm.internal.Conversion;
import dev.hypha.wasm.internal.ExportCall;

/// An export of a module, with the types of its input and output. Immutable.
///
/// @param <I> the type of the input
/// @param <O> the type of the output
public final class WasmFunction<I, O> {
    private final String module;
    private final Conversion<I> input;
    private final ExportCall<O> plain;
    private final ExportCall<Metered<O>> metered;

    WasmFunction(String module, String export, Conversion<I> input, Conversion<O> output) {
        this.module = module;
        this.input = input;
        this.plain = ExportCall.of(module, export, result -> output.read(result.value()));
        this.metered =
                ExportCall.of(module, export, result -> new Metered<>(output.read(result.value()), result.fuel()));
    }

    /// Describes a call.
    ///
    /// @param value the input; later changes to it do not reach the call
    /// @return the call, to be spawned or submitted
    /// @throws WasmException if the input has no form in JSON, or a host function calls this
    public Call<O> call(I value) {
        return plain.call(input.write(value)).in(module);
    }

    /// Describes a call that also returns the fuel that it has used.
    ///
    /// @param value the input
    /// @return the call
    public Call<Metered<O>> metered(I value) {
        return metered.call(input.write(value)).in(module);
    }

    /// The name for policies, metrics and lists of tasks.
    ///
    /// @return such as `prices.quote`
    public String name() {
        return plain.name();
    }
}
