package dev.hypha.graph;

import dev.hypha.spi.internal.Services;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Finds the provider of a type of source or sink.
final class Providers {
    /// Ends the refusal of a name that is not known.
    static final String REMEDY = "; a provider of your own must be on the class path of all nodes, and of this process,"
            + " as by 'hypha job submit --class-path JAR'";

    private static final String TYPE = "type";

    private Providers() {}

    /// The provider that a section names.
    static <P> P named(Class<P> kind, Function<P, String> names, Options section, Set<String> builtIn) {
        String type = section.text(TYPE);
        Set<String> known = new TreeSet<>(builtIn);
        for (P provider : Services.loadWithUnit(kind)) {
            if (names.apply(provider).equals(type)) {
                return provider;
            }
            known.add(names.apply(provider));
        }
        throw section.wrong(TYPE, "is one of " + known + ", was '" + type + "'" + REMEDY);
    }

    static Set<String> withType(Set<String> options) {
        Set<String> all = new HashSet<>(options);
        all.add(TYPE);
        return all;
    }
}
