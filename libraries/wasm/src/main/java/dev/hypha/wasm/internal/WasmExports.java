package dev.hypha.wasm.internal;

import dev.hypha.core.internal.bridge.UnitExports;
import dev.hypha.spi.FunctionDescriptor;
import java.util.Optional;

/// Lets any process read the stored result of an export.
public final class WasmExports implements UnitExports {
    /// For [java.util.ServiceLoader].
    public WasmExports() {}

    @Override
    public Optional<FunctionDescriptor<?, ?>> find(long id, String name, String unit, Class<?> result) {
        String prefix = ExportDescriptor.nameOf(unit, "");
        return Optional.of(name)
                .filter(it -> it.startsWith(prefix))
                .map(it -> it.substring(prefix.length()))
                .filter(ModuleCheck.EXPORT.asMatchPredicate())
                .<FunctionDescriptor<?, ?>>map(export -> ExportCall.of(
                        unit, export, output -> Conversion.of(result).read(output.value())))
                .filter(it -> it.id() == id);
    }
}
