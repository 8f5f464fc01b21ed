package dev.hypha.spring.internal;

import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.local.LocalRuntimeBuilder;

/// A bean for a library's own object, which every node of the application gets before it starts.
record NodeBinding<T>(Class<T> type, T object) {
    void addTo(ClusterRuntimeBuilder node) {
        node.bind(type, object);
    }

    void addTo(LocalRuntimeBuilder runtime) {
        runtime.bind(type, object);
    }
}
