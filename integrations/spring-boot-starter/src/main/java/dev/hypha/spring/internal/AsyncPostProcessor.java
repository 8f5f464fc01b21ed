package dev.hypha.spring.internal;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.FunctionTraits;
import dev.hypha.spring.HyphaRuntime;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.function.SingletonSupplier;

/// Makes a call wait for a function that has `@Async`. The function keeps its executor, on whose limits the
/// application may rely. Invocations of the method from Java code stay asynchronous.
///
/// It has no order, so it runs after the post-processor of `@EnableAsync`.
public final class AsyncPostProcessor implements BeanPostProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);
    private static final String IS_THE_FUNCTION = AsyncPostProcessor.class.getName();

    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final SingletonSupplier<Set<Class<?>>> receiverTypes = SingletonSupplier.of(BeanSearch::receiverTypes);

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof PointcutAdvisor async
                        && async.getAdvice() instanceof AsyncExecutionInterceptor submit
                        && hasFunctions(AopUtils.getTargetClass(bean))) {
                    advise(proxy, name, async, submit);
                }
            }
        }
        return bean;
    }

    private boolean hasFunctions(Class<?> type) {
        return receiverTypes.obtain().stream().anyMatch(receiver -> receiver.isAssignableFrom(type));
    }

    private void advise(Advised proxy, String name, PointcutAdvisor async, AsyncExecutionInterceptor submit) {
        if (proxy.isFrozen()) {
            warn("the bean '" + name + "'", "its proxy is frozen", "remove @Async from its functions");
            return;
        }
        MethodInterceptor submitAndWait = invocation -> submitAndWait(invocation, submit);
        proxy.replaceAdvisor(async, new DefaultPointcutAdvisor(async.getPointcut(), submitAndWait));
        // For all methods, because a function without @Async may invoke one that has it.
        proxy.addAdvice(0, (MethodInterceptor) AsyncPostProcessor::markFunction);
    }

    private static @Nullable Object markFunction(MethodInvocation invocation) throws Throwable {
        if (RunningCall.CURRENT.isBound() && RunningCall.CURRENT.get().enter(invocation.getThis())) {
            ((ProxyMethodInvocation) invocation).setUserAttribute(IS_THE_FUNCTION, true);
        }
        return invocation.proceed();
    }

    private @Nullable Object submitAndWait(MethodInvocation invocation, AsyncExecutionInterceptor submit)
            throws Throwable {
        if (((ProxyMethodInvocation) invocation).getUserAttribute(IS_THE_FUNCTION) == null) {
            return submit.invoke(invocation);
        }
        FunctionDescriptor<?, ?> function = RunningCall.CURRENT.get().function();
        FunctionTraits traits = function.traits();
        if (traits.nonBlocking() && !traits.awaited()) {
            warn(function.name(), "it is nonBlocking", "remove @Async or nonBlocking = true");
            return submit.invoke(invocation);
        }
        AsyncInvocation onExecutor = new AsyncInvocation(invocation);
        @Nullable Object future = submit.invoke(onExecutor);
        onExecutor.await();
        return future;
    }

    private void warn(String what, String why, String remedy) {
        if (warned.add(what)) {
            LOG.warn(
                    "HYP-BOOT-006 calls cannot wait for @Async of {}, because {}, and succeed even if the method throws; {}",
                    what,
                    why,
                    remedy);
        }
    }
}
