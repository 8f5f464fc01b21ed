package dev.hypha.spring.internal;

import dev.hypha.durable.internal.worker.ClaimSwitch;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/// Tells the worker of durable calls where the application is in its life. Its phase is the last, so the worker claims
/// nothing while any other bean is stopped, also in the paused context of a test.
final class ApplicationClaims implements SmartLifecycle {
    private final ApplicationContext context;
    private final StartHold hold;
    private volatile boolean isRunning;
    private volatile boolean wasStopped;
    private volatile long startedNanos;

    ApplicationClaims(ApplicationContext context, StartHold hold) {
        this.context = context;
        this.hold = hold;
    }

    ClaimSwitch.State state() {
        if (wasStopped) {
            return ClaimSwitch.State.STOPPING;
        }
        return isRunning && !hold.isHoldingSince(startedNanos) ? ClaimSwitch.State.READY : ClaimSwitch.State.STARTING;
    }

    /// Spring's executors refuse work from this event on, before any bean is stopped.
    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void closes(ContextClosedEvent event) {
        if (event.getApplicationContext().equals(context)) {
            wasStopped = true;
        }
    }

    @Override
    public void start() {
        startedNanos = System.nanoTime();
        isRunning = true;
        wasStopped = false;
    }

    @Override
    public void stop() {
        wasStopped = true;
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}
