package dev.hypha.spring.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/// Refuses proxies that cannot pass a call on to their bean.
final class ProxyChecks {
    private ProxyChecks() {}

    static void checkNotHidden(Class<?> type, ConfigurableListableBeanFactory beans) {
        for (String name : beans.getSingletonNames()) {
            checkNotHidden(type, name, beans.getSingleton(name));
        }
    }

    static void checkNotHidden(Class<?> type, String name, @Nullable Object bean) {
        if (bean != null
                && AopUtils.isJdkDynamicProxy(bean)
                && type.isAssignableFrom(AopProxyUtils.ultimateTargetClass(bean))) {
            throw hiddenByInterfaces(type, name);
        }
    }

    /// A method that the proxy does not override would run on the proxy's own fields, which are all null.
    static void checkIntercepted(Class<?> type, Class<?> proxy) {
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

    static StartRefusal hiddenByInterfaces(Class<?> type, String name) {
        return refusal(
                type,
                "the bean '" + name + "' is a proxy that only has its interfaces",
                "set spring.aop.proxy-target-class=true, or annotate the bean with @Proxyable(TARGET_CLASS)");
    }

    static StartRefusal refusal(Class<?> type, String why, String remedy) {
        return new StartRefusal("HYP-BOOT-002 the functions of " + type.getName() + " cannot run: " + why, remedy);
    }
}
