package dev.hypha.units;

import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.units.internal.UnitFunctionsCatalogue;
import java.util.List;
import java.util.Map;

/// The functions that deploy units, for runtimes that list their catalogues. Others find them without it.
public final class UnitsCatalogue implements Catalogue {
    private final Catalogue generated = new UnitFunctionsCatalogue();

    /// Creates the catalogue.
    public UnitsCatalogue() {}

    @Override
    public List<FunctionDescriptor<?, ?>> functions() {
        return generated.functions();
    }

    @Override
    public Map<String, Class<?>> wireTypes() {
        return generated.wireTypes();
    }
}
