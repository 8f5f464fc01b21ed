package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.ValueCodec;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Sends a value in each way: in both forms, with and without generated code at either end, stored, and as a local
/// copy.
final class AllPaths {
    private final ForyCodec generated;
    private final ForyCodec interpreted;

    AllPaths(List<Class<?>> types) {
        CatalogueSet catalogues = CatalogueSet.of(Sample.catalogueOf(types));
        generated = new ForyCodec(catalogues);
        interpreted = ForyCodec.forFewValues(catalogues);
    }

    void assertArrives(Object sent) {
        check(sent, got -> assertEquals("", Same.difference(sent, got)));
    }

    void check(Object sent, Consumer<Object> arrived) {
        ValueCodec store = generated.forStore((_, _) -> {});
        for (Path path : List.of(
                new Path("generated code", generated, generated),
                new Path("interpreted code", interpreted, interpreted),
                new Path("generated to interpreted code", generated, interpreted),
                new Path("interpreted to generated code", interpreted, generated),
                new Path("the fixed form", agreed(), generated),
                new Path("a store", store, store))) {
            assertDoesNotThrow(
                    () -> arrived.accept(Wire.value(path.reader, Wire.bytes(path.writer, sent))),
                    () -> sent + " by " + path.name);
        }
        arrived.accept(generated.copy(sent));
    }

    boolean hasFixedForm(Object value) {
        byte first = Wire.bytes(agreed(), value)[0];
        return first == FixedForms.MARK || first == FixedForms.LIST_MARK;
    }

    /// A new one, because it gives up the fixed form of a type after one value without it.
    private ValueCodec agreed() {
        return generated.agreedWith(Set.copyOf(generated.fixedForms()));
    }

    private record Path(String name, ValueCodec writer, ValueCodec reader) {}
}
