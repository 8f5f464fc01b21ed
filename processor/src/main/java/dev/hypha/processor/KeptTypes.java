package dev.hypha.processor;

import java.util.Set;

/// The references of pipelines, which are ordinary records for the codec.
final class KeptTypes {
    private static final Set<String> KEPT =
            Set.of("dev.hypha.pipeline.Kept", "dev.hypha.pipeline.Buckets", "dev.hypha.pipeline.Bucket");
    private static final Set<String> SEARCHED = Set.of("java.util.List", "java.util.Map", "java.util.Optional");

    private KeptTypes() {}

    /// Whether a class names a value that a pipeline keeps on workers.
    static boolean isKept(String name) {
        return KEPT.contains(name);
    }

    /// Whether a pipeline finds its references among the elements of a container; of a map only among the values.
    static boolean isSearched(String name) {
        return SEARCHED.contains(name);
    }
}
