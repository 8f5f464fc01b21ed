package dev.hypha.graph;

import dev.hypha.graph.internal.Warnings;
import dev.hypha.spi.internal.Services;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds providers that have the name of something built in, which a job gets in their place.
final class Namesakes {
    private Namesakes() {}

    static List<String> of(JobSpec spec) {
        String partitioner = spec.execution().partitioner().toLowerCase(Locale.ROOT);
        String source = spec.source().getOrDefault("type", "");
        String sink = spec.sink().getOrDefault("type", "");
        return Stream.of(
                        of(AlgorithmProvider.class, AlgorithmProvider::name, spec.algorithm(), Algorithms.reserved()),
                        of(
                                PartitionerProvider.class,
                                PartitionerProvider::name,
                                partitioner,
                                Set.of("hash", "range", "edge-balanced")),
                        of(SourceProvider.class, SourceProvider::name, source, Sources.BUILT_IN),
                        of(SinkProvider.class, SinkProvider::name, sink, Sinks.BUILT_IN))
                .flatMap(List::stream)
                .toList();
    }

    private static <P> List<String> of(Class<P> type, Function<P, String> names, String name, Set<String> builtIn) {
        return !builtIn.contains(name)
                ? List.of()
                : Services.loadWithUnit(type).stream()
                        .filter(each -> names.apply(each).equals(name))
                        .map(each -> Warnings.OTHER_WORK + " the job uses the built-in '" + name
                                + "', and not the provider " + each.getClass().getName()
                                + " of that name; give the provider another name")
                        .toList();
    }
}
