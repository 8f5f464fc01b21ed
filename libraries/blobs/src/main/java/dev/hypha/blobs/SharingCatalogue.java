package dev.hypha.blobs;

import dev.hypha.blobs.internal.BlobFunctionsCatalogue;
import dev.hypha.blobs.internal.kept.PipelineFunctionsCatalogue;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The functions that carry shared values and those of pipelines, for runtimes that list their catalogues. Others find
/// them without it.
public final class SharingCatalogue implements Catalogue {
    private final Catalogue generated = new BlobFunctionsCatalogue();

    /// Creates the catalogue.
    public SharingCatalogue() {}

    @Override
    public List<FunctionDescriptor<?, ?>> functions() {
        return Stream.concat(generated.functions().stream(), new PipelineFunctionsCatalogue().functions().stream())
                .toList();
    }

    @Override
    public Map<String, Class<?>> wireTypes() {
        return generated.wireTypes();
    }
}
