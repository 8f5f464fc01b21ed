package dev.hypha.core;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.WireCodec;
import dev.hypha.spi.internal.Services;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.ServiceConfigurationError;

/// Finds the functions that a node can call, with the context class loader of the starting thread and with the class
/// loader of Hypha.
public final class Catalogues {
    private Catalogues() {}

    /// Finds all catalogues and wire codecs.
    ///
    /// @return the set, which may be empty
    /// @throws IllegalStateException if two of them conflict, with the names of both; `HYP-RUN-007` if a service
    ///     list is wrong
    public static CatalogueSet found() {
        return CatalogueSet.of(load(Catalogue.class), codecs());
    }

    /// Combines the given catalogues with all wire codecs that are found.
    ///
    /// @param catalogues the catalogues
    /// @return the set
    /// @throws IllegalStateException if two of them conflict, with the names of both; `HYP-RUN-007` if a service
    ///     list is wrong
    public static CatalogueSet only(Collection<? extends Catalogue> catalogues) {
        return CatalogueSet.of(catalogues, codecs());
    }

    /// Whether any function that is found has `@OwnProcess`.
    static boolean haveOwnProcess() {
        try {
            return Services.load(Catalogue.class).stream()
                    .flatMap(each -> each.functions().stream())
                    .anyMatch(ProcessFunction.class::isInstance);
        } catch (ServiceConfigurationError | LinkageError e) {
            return false; // a program that lists its catalogues may have others that are broken
        }
    }

    /// The context class loader of functions: the first one that is searched.
    static ClassLoader context() {
        return Services.loadersWithUnit(Catalogue.class).getFirst();
    }

    private static List<WireCodec<?>> codecs() {
        List<WireCodec<?>> codecs = new ArrayList<>();
        for (WireCodec<?> each : load(WireCodec.class)) {
            codecs.add(each);
        }
        return codecs;
    }

    private static <T> List<T> load(Class<T> service) {
        try {
            return Services.loadWithUnit(service);
        } catch (ServiceConfigurationError e) {
            throw new IllegalStateException(
                    "HYP-RUN-007 the list META-INF/services/" + service.getName() + " does not fit the classes ("
                            + e.getMessage()
                            + "). Mostly a class was renamed or removed after the list was written:"
                            + " build the program cleanly, as by 'mvn clean package'",
                    e);
        }
    }
}
