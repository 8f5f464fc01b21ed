package dev.hypha.spring.internal;

import dev.hypha.core.Catalogues;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableSchedule;
import dev.hypha.spring.HyphaRuntime;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.util.ClassUtils;

/// Reports each [DurableSchedule] that will never run.
@AutoConfiguration(after = DurableAutoConfiguration.class)
@ConditionalOnClass(Durable.class)
@ConditionalOnBooleanProperty(name = "hypha.enabled", matchIfMissing = true)
public final class ScheduleWarnings implements SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);

    private final ConfigurableApplicationContext context;
    private volatile Set<Method> ofBeans = Set.of();

    /// The thread that has started the application, if no other one keeps the JVM alive.
    private volatile Optional<Thread> lastThread = Optional.empty();

    ScheduleWarnings(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        ofBeans = DeclaredSchedule.annotatedMethods(context.getBeanFactory());
        if (context.getBeanNamesForType(ManagedDurable.class, true, false).length == 0) {
            ofBeans.forEach(each -> warn(
                    each,
                    "the application has its own DistributedRuntime bean; define it with Durable.schedule, or remove"
                            + " that bean"));
        }
        scheduledFunctions().filter(each -> !ofBeans.contains(each)).forEach(this::warnOfMissingBean);
    }

    /// This process may leave the bean of an instance method to another, which then has stored the schedule.
    private void warnOfMissingBean(Method method) {
        String reason = "its class is no bean; add @Component, or use Durable.schedule, unless a profile or a condition"
                + " leaves it out on purpose";
        if (Modifier.isStatic(method.getModifiers())) {
            warn(method, reason);
            return;
        }
        String name = context.getEnvironment()
                .resolvePlaceholders(method.getAnnotation(DurableSchedule.class).name())
                .strip();
        context.getBeanProvider(ManagedDurable.class)
                .ifAvailable(durable -> durable.whenStoreAnswers(schedules -> {
                    if (!schedules.isStored(name)) {
                        warn(method, reason);
                    }
                }));
    }

    private Stream<Method> scheduledFunctions() {
        return Catalogues.found().functions().stream()
                .filter(each -> !FunctionNames.isInternal(each.name()))
                .map(each -> each.getClass().getNestHost().getName().replaceFirst("Calls$", ""))
                .flatMap(name -> Stream.of(name, name.replaceAll("_(?!.*\\.)", "\\$")))
                .distinct()
                .filter(name -> ClassUtils.isPresent(name, context.getClassLoader()))
                .flatMap(name ->
                        DeclaredSchedule.annotatedMethods(ClassUtils.resolveClassName(name, context.getClassLoader()))
                                .stream())
                .distinct();
    }

    private static void warn(Method method, String reason) {
        LOG.warn(
                "HYP-BOOT-011 the schedule '{}' of {} is not stored, because {}",
                method.getAnnotation(DurableSchedule.class).name(),
                ClassUtils.getQualifiedMethodName(method),
                reason);
    }

    @EventListener
    void isReady(ApplicationReadyEvent event) {
        Thread current = Thread.currentThread();
        if (event.getApplicationContext().equals(context) && !ofBeans.isEmpty()) {
            lastThread = Optional.of(current)
                    .filter(_ -> Thread.getAllStackTraces().keySet().stream()
                            .allMatch(each -> each.isDaemon() || each.equals(current)));
        }
    }

    /// A command that ends when it is done is released behaviour, so the worker does not keep the JVM alive.
    @EventListener
    void closes(ContextClosedEvent event) {
        if (event.getApplicationContext().equals(context)
                && lastThread.filter(it -> !it.isAlive()).isPresent()) {
            LOG.warn("HYP-BOOT-011 the application ends because its main method has returned, so its schedules do not"
                    + " run here; set spring.main.keep-alive=true");
        }
    }
}
