package dev.hypha.wasm;

import dev.hypha.spi.UnitNames;
import dev.hypha.wasm.internal.Conversion;

/// Describes the exports of WebAssembly modules, which are called like any function.
///
/// ```java
/// WasmFunction<Order, Bill> quote = Wasm.function("prices", "quote", Order.class, Bill.class);
/// Bill bill = runtime.spawn(quote.call(new Order("tea", 3)).within(Duration.ofSeconds(1))).join();
/// ```
public final class Wasm {
    private Wasm() {}

    /// Describes an export. A `byte[]` is passed as it is, a `String` as UTF-8, and anything else as JSON.
    ///
    /// @param module `prices` for the active version, or `prices:2`
    /// @param export the name in the module
    /// @param input the type of the input
    /// @param output the type of the output
    /// @param <I> the type of the input
    /// @param <O> the type of the output
    /// @return an object that is worth keeping in a constant
    public static <I, O> WasmFunction<I, O> function(String module, String export, Class<I> input, Class<O> output) {
        return new WasmFunction<>(UnitNames.checked(module), export, Conversion.of(input), Conversion.of(output));
    }

    /// Describes an export that takes and returns text.
    ///
    /// @param module `prices` for the active version, or `prices:2`
    /// @param export the name in the module
    /// @return the function
    public static WasmFunction<String, String> text(String module, String export) {
        return function(module, export, String.class, String.class);
    }

    /// Describes an export that takes and returns bytes.
    ///
    /// @param module `prices` for the active version, or `prices:2`
    /// @param export the name in the module
    /// @return the function
    public static WasmFunction<byte[], byte[]> bytes(String module, String export) {
        return function(module, export, byte[].class, byte[].class);
    }
}
