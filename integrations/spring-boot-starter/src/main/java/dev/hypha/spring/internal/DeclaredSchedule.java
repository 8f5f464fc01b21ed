package dev.hypha.spring.internal;

import dev.hypha.Call;
import dev.hypha.RetryPolicy;
import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableSchedule;
import dev.hypha.durable.internal.ApplicationSchedules;
import dev.hypha.durable.internal.DurableHooks;
import dev.hypha.spi.internal.Durations;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// What a [DurableSchedule] asks for.
///
/// @param cron empty to remove the schedule
record DeclaredSchedule(String name, Optional<Cron> cron, Call<?> call) {
    static List<DeclaredSchedule> of(ConfigurableListableBeanFactory beans) {
        Map<String, DeclaredSchedule> found = new TreeMap<>();
        for (Method method : annotatedMethods(beans)) {
            DeclaredSchedule schedule = read(
                    method,
                    text -> Objects.requireNonNull(beans.resolveEmbeddedValue(text))
                            .strip());
            if (found.put(schedule.name, schedule) != null) {
                throw refusal(method, "has the name of another, '" + schedule.name + "'", "give each its own name");
            }
        }
        return List.copyOf(found.values());
    }

    /// The methods of beans that have the annotation.
    static Set<Method> annotatedMethods(ConfigurableListableBeanFactory beans) {
        Set<Method> methods = new LinkedHashSet<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            @Nullable Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
            if (type != null && !type.getName().startsWith("org.springframework.")) {
                methods.addAll(annotatedMethods(type));
            }
        }
        return methods;
    }

    static List<Method> annotatedMethods(Class<?> type) {
        List<Method> methods = new ArrayList<>();
        try {
            ReflectionUtils.doWithMethods(
                    type, methods::add, each -> !each.isBridge() && each.isAnnotationPresent(DurableSchedule.class));
        } catch (IllegalStateException _) {
            // Its methods name classes of an optional library.
        }
        return methods;
    }

    private static DeclaredSchedule read(Method method, UnaryOperator<String> resolve) {
        DurableSchedule given = method.getAnnotation(DurableSchedule.class);
        Call<?> call = callOf(method);
        try {
            String cron = resolve.apply(given.cron());
            String every = resolve.apply(given.every());
            if (cron.isEmpty() == every.isEmpty()) {
                throw new IllegalArgumentException("it needs either cron or every");
            }
            Duration retryFor = Durations.parse(resolve.apply(given.retryFor()));
            return new DeclaredSchedule(
                    DurableHooks.scheduleName(resolve.apply(given.name())),
                    cron.equals("-")
                            ? Optional.empty()
                            : Optional.of(
                                    cron.isEmpty()
                                            ? Cron.every(Durations.parse(every))
                                            : Cron.of(cron, ZoneId.of(resolve.apply(given.zone())))),
                    retryFor.isZero() ? call : call.retrying(RetryPolicy.during(retryFor)));
        } catch (RuntimeException e) {
            throw refusal(method, "cannot be read: " + e.getMessage(), "correct the annotation, or its property");
        }
    }

    /// Asks the class that the annotation processor has written.
    private static Call<?> callOf(Method method) {
        Class<?> owner = method.getDeclaringClass();
        String calls = owner.getName().replace('$', '_') + "Calls";
        @Nullable
        Method factory = method.getParameterCount() == 0 && ClassUtils.isPresent(calls, owner.getClassLoader())
                ? ReflectionUtils.findMethod(
                        ClassUtils.resolveClassName(calls, owner.getClassLoader()), method.getName())
                : null;
        if (factory == null) {
            throw refusal(
                    method,
                    "is not on a function without parameters",
                    "add @DistributedFunction, or pass arguments with Durable.schedule");
        }
        ReflectionUtils.makeAccessible(factory);
        return (Call<?>) Objects.requireNonNull(ReflectionUtils.invokeMethod(factory, null));
    }

    private static StartRefusal refusal(Method method, String problem, String remedy) {
        return new StartRefusal(
                "HYP-BOOT-009 the @DurableSchedule of " + ClassUtils.getQualifiedMethodName(method) + " " + problem,
                remedy);
    }

    void storeIn(ApplicationSchedules schedules) {
        cron.ifPresentOrElse(times -> schedules.define(name, times, call), () -> schedules.remove(name, call));
    }

    boolean isReplacedIn(ApplicationSchedules schedules) {
        return cron.isPresent() && schedules.isReplaced(name, call);
    }
}
