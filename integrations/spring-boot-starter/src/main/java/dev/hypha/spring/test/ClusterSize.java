package dev.hypha.spring.test;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/// Sets `hypha.test.nodes` from [AutoConfigureTestCluster]. Boot's annotation for that differs between Boot 3 and 4.
final class ClusterSize implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return new Nodes(Objects.requireNonNull(
                        TestContextAnnotationUtils.findMergedAnnotation(test, AutoConfigureTestCluster.class))
                .nodes());
    }

    private record Nodes(int count) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("hyphaTestCluster", Map.of("hypha.test.nodes", count)));
        }
    }
}
