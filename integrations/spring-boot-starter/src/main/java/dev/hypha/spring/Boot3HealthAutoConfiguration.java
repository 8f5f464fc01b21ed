package dev.hypha.spring;

import dev.hypha.spring.internal.ManagedRuntime;
import dev.hypha.spring.internal.NodeReadiness;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.ThrowingSupplier;

/// The beans of [HyphaHealthAutoConfiguration] for Boot 3. It has the same types in other packages of an artifact
/// that Boot 4 has too, so this class reaches them by reflection.
@AutoConfiguration(
        after = {HyphaAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class},
        beforeName = {
            "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityHealthContributorAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration"
        })
@ConditionalOnClass(name = Boot3HealthAutoConfiguration.ACTUATE + "health.HealthIndicator")
@ConditionalOnBean({HyphaRuntime.class, ApplicationAvailability.class})
@ConditionalOnExpression("${management.health.hypha.enabled:${management.health.defaults.enabled:true}}")
@Import(Boot3HealthAutoConfiguration.Indicators.class)
final class Boot3HealthAutoConfiguration {
    static final String ACTUATE = "org.springframework.boot.actuate.";

    Boot3HealthAutoConfiguration() {}

    record Indicators(BeanFactory beans) implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata importer, BeanDefinitionRegistry registry) {
            Class<?> indicator = type("health.HealthIndicator");
            Class<?> readiness = type("availability.ReadinessStateHealthIndicator");
            register(
                    registry,
                    "hyphaHealthIndicator",
                    indicator,
                    () -> Proxy.newProxyInstance(
                            indicator.getClassLoader(),
                            new Class<?>[] {indicator},
                            new NodeHealth(beans.getBean(HyphaRuntime.class))));
            register(
                    registry,
                    "readinessStateHealthIndicator",
                    readiness,
                    () -> readiness
                            .getConstructor(ApplicationAvailability.class)
                            .newInstance(new NodeAvailability(
                                    beans.getBean(ApplicationAvailability.class), beans.getBean(HyphaRuntime.class))));
        }

        private static void register(
                BeanDefinitionRegistry registry, String name, Class<?> type, ThrowingSupplier<Object> bean) {
            if (!registry.containsBeanDefinition(name)) {
                RootBeanDefinition definition = new RootBeanDefinition(type);
                definition.setInstanceSupplier(bean);
                registry.registerBeanDefinition(name, definition);
            }
        }
    }

    private record NodeHealth(HyphaRuntime runtime) implements InvocationHandler {
        @Override
        @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            return switch (method.getName()) {
                case "health" -> health();
                case "equals" -> proxy == arguments[0];
                default ->
                    method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(this, arguments);
            };
        }

        private Object health() throws ReflectiveOperationException {
            Optional<String> reason = ManagedRuntime.whyUnhealthy(runtime);
            Map<String, ?> details = reason.isPresent()
                    ? Map.of("reason", reason.get())
                    : Map.of("node", runtime.self().id().name(), "workers", NodeReadiness.workers(runtime));
            Object builder = type("health.Health")
                    .getMethod(reason.isPresent() ? "outOfService" : "up")
                    .invoke(null);
            builder.getClass().getMethod("withDetails", Map.class).invoke(builder, details);
            return builder.getClass().getMethod("build").invoke(builder);
        }
    }

    private static Class<?> type(String name) {
        return ClassUtils.resolveClassName(ACTUATE + name, Boot3HealthAutoConfiguration.class.getClassLoader());
    }
}
