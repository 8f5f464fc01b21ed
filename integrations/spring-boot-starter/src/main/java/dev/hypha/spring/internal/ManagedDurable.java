package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.spring.HyphaRuntime;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/// Opens the store right after the node has started, or when a call that arrives earlier needs it.
final class ManagedDurable implements SmartLifecycle {
    private final DurableLauncher launcher;
    private volatile @Nullable Durable durable;
    private volatile boolean isRunning;
    private boolean wasStarted;

    ManagedDurable(DurableLauncher launcher) {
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
        var _ = launched();
        isRunning = true;
    }

    /// The store closes with the node, after its drain.
    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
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
