package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spring.HyphaRuntime;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/// Opens the store right after the node has started, or when a call that arrives earlier needs it.
final class ManagedDurable implements SmartLifecycle {
    private final DurableLauncher launcher;
    private final ManagedRuntime runtime;
    private final Supplier<List<DeclaredSchedule>> schedules;
    private volatile @Nullable Durable durable;
    private volatile @Nullable BackgroundLoop watch;
    private boolean wasStarted;

    ManagedDurable(DurableLauncher launcher, ManagedRuntime runtime, Supplier<List<DeclaredSchedule>> schedules) {
        this.runtime = runtime;
        this.schedules = schedules;
        this.launcher = launcher;
    }

    private Durable launched() {
        Durable known = durable;
        return known != null ? known : launch();
    }

    private synchronized Durable launch() {
        if (durable == null) {
            durable = launcher.launch();
        }
        return durable;
    }

    /// The bean, which exists before the node does.
    @SuppressWarnings("ReferenceEquality") // it implements equals
    Durable standIn() {
        return (Durable) Proxy.newProxyInstance(
                Durable.class.getClassLoader(), new Class<?>[] {Durable.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    try {
                        return method.invoke(method.getDeclaringClass() == Object.class ? this : launched(), arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    @Override
    public synchronized void start() {
        if (wasStarted) {
            durable = null; // a context that starts again has a new node
        }
        wasStarted = true;
        List<DeclaredSchedule> declared = schedules.get();
        watch = DurableStoreWatch.start(runtime, launched(), declared);
    }

    /// The store closes with the node, after its drain.
    @Override
    public void stop() {
        Optional.ofNullable(watch).ifPresent(BackgroundLoop::close);
        watch = null;
    }

    @Override
    public boolean isRunning() {
        return watch != null;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return HyphaRuntime.PHASE + 1;
    }
}
