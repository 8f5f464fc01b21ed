package dev.hypha.spring.test;

import dev.hypha.spring.internal.HyphaSettings;
import org.springframework.beans.factory.ListableBeanFactory;

/// The annotations for tests can replace only the runtime that the starter provides.
final class StartersRuntime {
    private StartersRuntime() {}

    /// Call this before any bean exists: the application's own runtime would reach its real cluster and its real store.
    static void require(ListableBeanFactory beans, Class<?> annotation) {
        if (beans.getBeanNamesForType(HyphaSettings.class, true, false).length == 0) {
            throw new IllegalStateException("@" + annotation.getSimpleName()
                    + " needs the starter's runtime, but this context has its own DistributedRuntime bean, has"
                    + " hypha.enabled=false, or lacks auto-configuration. Leave such a bean out of this test, for example"
                    + " with @Profile");
        }
    }
}
