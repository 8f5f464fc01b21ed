package dev.hypha.spring.internal;

import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.Catalogues;
import dev.hypha.local.LocalRuntimeBuilder;
import dev.hypha.spi.FunctionDescriptor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanNotOfRequiredTypeException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/// The bean on which the functions of a class run. If Spring has made a proxy, it is the proxy, so that advice such as
/// `@Transactional` applies.
record FunctionBean<T>(Class<T> type, T bean) {
    /// Skips classes without a bean: other nodes may have one.
    static List<FunctionBean<?>> all(ConfigurableListableBeanFactory beans) {
        List<FunctionBean<?>> found = new ArrayList<>();
        Set<Class<?>> seen = new HashSet<>();
        for (FunctionDescriptor<?, ?> function : Catalogues.found().functions()) {
            @Nullable Class<?> type = function.receiverType();
            if (type != null && seen.add(type)) {
                find(type, beans).ifPresent(found::add);
            }
        }
        return found;
    }

    private static <T> Optional<FunctionBean<T>> find(Class<T> type, ConfigurableListableBeanFactory beans) {
        @Nullable T bean;
        try {
            bean = beans.getBeanProvider(type).getIfAvailable();
        } catch (NoUniqueBeanDefinitionException e) {
            throw refusal(type, "it has the beans " + e.getBeanNamesFound(), "mark one of them with @Primary");
        } catch (BeanNotOfRequiredTypeException e) {
            throw hiddenByInterfaces(type, e.getBeanName()); // a lazy bean, whose proxy did not exist before
        }
        if (bean == null) {
            checkNotHidden(type, beans);
            return Optional.empty();
        }
        if (AopUtils.isCglibProxy(bean)) {
            checkIntercepted(type, bean.getClass());
        }
        return Optional.of(new FunctionBean<>(type, bean));
    }

    private static void checkNotHidden(Class<?> type, ConfigurableListableBeanFactory beans) {
        for (String name : beans.getSingletonNames()) {
            @Nullable Object bean = beans.getSingleton(name);
            if (bean != null
                    && AopUtils.isJdkDynamicProxy(bean)
                    && type.isAssignableFrom(AopProxyUtils.ultimateTargetClass(bean))) {
                throw hiddenByInterfaces(type, name);
            }
        }
    }

    /// A method that the proxy does not override would run on the proxy's own fields, which are all null.
    private static void checkIntercepted(Class<?> type, Class<?> proxy) {
        DeclaredFunctions functions = DeclaredFunctions.of(type);
        for (Method method : type.getDeclaredMethods()) {
            if (functions.contains(method) && !Modifier.isStatic(method.getModifiers()) && !overrides(proxy, method)) {
                throw refusal(
                        type,
                        "Spring's proxy cannot override " + method.getName() + ", which would find all fields null",
                        "make the method public and not final");
            }
        }
    }

    private static boolean overrides(Class<?> proxy, Method method) {
        Class<?> owner = method.getDeclaringClass();
        boolean visible = Modifier.isPublic(method.getModifiers())
                || Modifier.isProtected(method.getModifiers())
                || proxy.getPackage().equals(owner.getPackage()); // each class loader has its own packages
        @Nullable Method found = ReflectionUtils.findMethod(proxy, method.getName(), method.getParameterTypes());
        return visible && found != null && found.getDeclaringClass() == proxy;
    }

    private static StartRefusal hiddenByInterfaces(Class<?> type, String name) {
        return refusal(
                type,
                "the bean '" + name + "' is a proxy that only has its interfaces",
                "set spring.aop.proxy-target-class=true, or annotate the bean with @Proxyable(TARGET_CLASS)");
    }

    private static StartRefusal refusal(Class<?> type, String why, String remedy) {
        return new StartRefusal("HYP-BOOT-002 the functions of " + type.getName() + " cannot run: " + why, remedy);
    }

    void bindTo(ClusterRuntimeBuilder node) {
        node.bind(type, bean);
    }

    void bindTo(LocalRuntimeBuilder runtime) {
        runtime.bind(type, bean);
    }
}
