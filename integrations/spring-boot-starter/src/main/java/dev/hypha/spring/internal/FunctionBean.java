package dev.hypha.spring.internal;

import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.local.LocalRuntimeBuilder;
import java.util.Optional;
import java.util.function.Supplier;

/// The bean on which the functions of a class run. If Spring has made a proxy, it is the proxy, so that advice such as
/// `@Transactional` applies.
///
/// @param lookup returns the object for a call, which takes the place of `bean`; empty for a singleton
record FunctionBean<T>(Class<T> type, T bean, Optional<Supplier<Object>> lookup) {
    void bindTo(ClusterRuntimeBuilder node) {
        node.bind(type, bean);
    }

    void bindTo(LocalRuntimeBuilder runtime) {
        runtime.bind(type, bean);
    }
}
