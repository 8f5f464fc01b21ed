package dev.hypha.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;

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
final class Boot3HealthAutoConfiguration {
    static final String ACTUATE = "org.springframework.boot.actuate.";

    Boot3HealthAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean(name = "hyphaHealthIndicator")
    static FactoryBean<Object> hyphaHealthIndicator(ObjectProvider<HyphaRuntime> runtime) {
        return indicatorOf(() -> HealthReport.ofNode(runtime));
    }

    @Bean
    @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
    static FactoryBean<Object> readinessStateHealthIndicator(
            ObjectProvider<ApplicationAvailability> availability, ObjectProvider<HyphaRuntime> runtime) {
        Class<?> readiness = type("availability.ReadinessStateHealthIndicator");
        return new OfType(
                readiness,
                () -> readiness
                        .getConstructor(ApplicationAvailability.class)
                        .newInstance(new NodeAvailability(availability.getObject(), runtime)));
    }

    static FactoryBean<Object> indicatorOf(Supplier<HealthReport> health) {
        Class<?> indicator = type("health.HealthIndicator");
        return new OfType(
                indicator,
                () -> Proxy.newProxyInstance(
                        indicator.getClassLoader(), new Class<?>[] {indicator}, new Indicator(health)));
    }

    /// A bean whose class this one cannot name. Boot's processing ahead of time refuses a definition with a supplier.
    private record OfType(Class<?> type, Callable<Object> create) implements FactoryBean<Object> {
        @Override
        public Object getObject() throws Exception {
            return create.call();
        }

        @Override
        public Class<?> getObjectType() {
            return type;
        }
    }

    private record Indicator(Supplier<HealthReport> node) implements InvocationHandler {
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
            HealthReport health = node.get();
            Object builder =
                    type("health.Health").getMethod("status", String.class).invoke(null, health.status());
            builder.getClass().getMethod("withDetails", Map.class).invoke(builder, health.details());
            return builder.getClass().getMethod("build").invoke(builder);
        }
    }

    private static Class<?> type(String name) {
        return ClassUtils.resolveClassName(ACTUATE + name, Boot3HealthAutoConfiguration.class.getClassLoader());
    }
}
