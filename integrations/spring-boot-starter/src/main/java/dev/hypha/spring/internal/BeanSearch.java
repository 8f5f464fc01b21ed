package dev.hypha.spring.internal;

import dev.hypha.core.Catalogues;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spring.HyphaRuntime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanNotOfRequiredTypeException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.NamedBeanHolder;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.util.ClassUtils;

/// Finds the bean of each class that has functions. It skips classes without a bean: other nodes may have one.
final class BeanSearch {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);
    private static final Set<String> WEB_SCOPES = Set.of("request", "session", "websocket");
    private static final String ANOTHER_SCOPE = "make it a singleton, or a prototype for one object for each call";

    private final ConfigurableListableBeanFactory beans;

    BeanSearch(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /// The classes that have functions which are not static.
    static Set<Class<?>> receiverTypes() {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (FunctionDescriptor<?, ?> function : Catalogues.found().functions()) {
            Optional.ofNullable(function.receiverType()).ifPresent(types::add);
        }
        return types;
    }

    List<FunctionBean<?>> all() {
        List<FunctionBean<?>> found = new ArrayList<>();
        List<Class<?>> missing = new ArrayList<>();
        for (Class<?> type : receiverTypes()) {
            byClass(type).ifPresentOrElse(found::add, () -> missing.add(type));
        }
        // Afterwards, so that the beans which this creates cannot make the first search refuse the start.
        for (Class<?> type : missing) {
            try {
                bySupertype(type).ifPresent(found::add);
            } catch (StartRefusal e) {
                LOG.warn("{}", e.getMessage());
            }
        }
        warnOfBeansInChildren();
        return found;
    }

    private void warnOfBeansInChildren() {
        Set<String> classes = Catalogues.found().functions().stream()
                .flatMap(each -> each instanceof ProcessFunction<?, ?> inChild
                        ? Stream.of(inChild.owner().name())
                        : Stream.empty())
                .collect(Collectors.toSet());
        for (String each : classes) {
            for (String name : beans.getBeanNamesForType(ClassUtils.resolveClassName(each, null), true, false)) {
                LOG.warn(
                        "HYP-PROC-003 calls do not use the bean '{}': with @OwnProcess, each child makes its own {}, without @Value, @Autowired, @PostConstruct or advice. Pass what it needs as arguments or settings",
                        name,
                        each);
            }
        }
    }

    private <T> Optional<FunctionBean<T>> byClass(Class<T> type) {
        NamedBeanHolder<T> bean;
        try {
            bean = beans.resolveNamedBean(type);
        } catch (NoUniqueBeanDefinitionException e) {
            throw several(type, String.valueOf(e.getBeanNamesFound()));
        } catch (BeanNotOfRequiredTypeException e) {
            // a lazy bean, whose proxy did not exist before
            throw ProxyChecks.hiddenByInterfaces(type, e.getBeanName());
        } catch (NoSuchBeanDefinitionException e) {
            ProxyChecks.checkNotHidden(type, beans);
            return Optional.empty();
        } catch (ScopeNotActiveException e) {
            warn(type, "the scope of the bean '" + e.getBeanName() + "' is not active at the start", ANOTHER_SCOPE);
            return Optional.empty();
        }
        return Optional.of(checked(type, bean));
    }

    /// Spring knows a bean that does not exist yet only by the type that its `@Bean` method or factory declares.
    /// Whether it is of the class shows when it is created.
    private <T> Optional<FunctionBean<T>> bySupertype(Class<T> type) {
        List<NamedBeanHolder<T>> all = Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> mayBeOf(type, name))
                .flatMap(name -> create(type, name).stream())
                .toList();
        List<NamedBeanHolder<T>> chosen = all.stream()
                .filter(each ->
                        all.size() == 1 || definition(each.getBeanName()).isPrimary())
                .toList();
        if (all.size() > 1 && chosen.size() != 1) {
            throw several(
                    type,
                    all.stream().map(NamedBeanHolder::getBeanName).toList().toString());
        }
        return chosen.stream().findFirst().map(bean -> checked(type, bean));
    }

    private boolean mayBeOf(Class<?> type, String name) {
        BeanDefinition definition = definition(name);
        @Nullable Class<?> declared = definition.isAbstract() ? null : beans.getType(name, false);
        return declared != null
                && declared != Object.class
                && declared != type
                && declared.isAssignableFrom(type)
                && (definition.getFactoryMethodName() != null
                        || (definition instanceof AbstractBeanDefinition full && full.getInstanceSupplier() != null)
                        || beans.isFactoryBean(name));
    }

    private <T> Optional<NamedBeanHolder<T>> create(Class<T> type, String name) {
        Object bean;
        try {
            bean = beans.getBean(name);
        } catch (BeansException e) {
            warn(
                    type,
                    "the bean '" + name + "' may be of this class, but cannot be created (" + e.getMostSpecificCause()
                            + ")",
                    "let its @Bean method return the bean's own class");
            return Optional.empty();
        }
        ProxyChecks.checkNotHidden(type, name, bean);
        return type.isInstance(bean) ? Optional.of(new NamedBeanHolder<>(name, type.cast(bean))) : Optional.empty();
    }

    private <T> FunctionBean<T> checked(Class<T> type, NamedBeanHolder<T> found) {
        String name = found.getBeanName();
        T bean = found.getBeanInstance();
        if (AopUtils.isCglibProxy(bean)) {
            ProxyChecks.checkIntercepted(type, bean.getClass());
        }
        String target = ScopedProxyUtils.getTargetBeanName(name);
        @Nullable String scope = beans.containsBean(target) ? definition(target).getScope() : null;
        if (scope != null && WEB_SCOPES.contains(scope)) {
            warn(type, "the bean '" + name + "' has the scope " + scope + ", which no call has", ANOTHER_SCOPE);
        }
        return new FunctionBean<>(
                type, bean, beans.isSingleton(name) ? Optional.empty() : Optional.of(lookup(name, bean)));
    }

    /// A scope may be active on the thread that starts the application, and not on those of calls.
    private Supplier<Object> lookup(String name, Object ofTheStart) {
        AtomicBoolean warned = new AtomicBoolean();
        return () -> {
            try {
                return beans.getBean(name);
            } catch (ScopeNotActiveException e) {
                if (!warned.getAndSet(true)) {
                    LOG.warn(
                            "HYP-BOOT-002 calls share one object of the bean '{}', because its scope is not active"
                                    + " in them; {}",
                            name,
                            ANOTHER_SCOPE);
                }
                return ofTheStart;
            }
        };
    }

    private BeanDefinition definition(String name) {
        return beans.getMergedBeanDefinition(name);
    }

    private static StartRefusal several(Class<?> type, String names) {
        return ProxyChecks.refusal(type, "it has the beans " + names, "mark one of them with @Primary");
    }

    private static void warn(Class<?> type, String why, String remedy) {
        LOG.warn("{}", ProxyChecks.refusal(type, why, remedy).getMessage());
    }
}
