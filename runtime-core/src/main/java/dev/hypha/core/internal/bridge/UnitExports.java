package dev.hypha.core.internal.bridge;

import dev.hypha.spi.FunctionDescriptor;
import java.util.Optional;

/// Describes functions that no caller has classes for, such as the exports of a WebAssembly module. Listed in
/// `META-INF/services`.
public interface UnitExports {
    /// Returns empty unless the id is that of such a function.
    ///
    /// @param result what the caller reads the result as
    Optional<FunctionDescriptor<?, ?>> find(long id, String name, String unit, Class<?> result);
}
