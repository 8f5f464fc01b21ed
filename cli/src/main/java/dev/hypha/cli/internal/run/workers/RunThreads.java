package dev.hypha.cli.internal.run.workers;

import dev.hypha.spi.internal.IdleThreads;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The threads of a run. They are platform threads, so that a program that keeps all virtual ones busy does not stop
/// the heartbeats. All hosts share one for their timers, since a run may have hundreds.
final class RunThreads {
    private static final ScheduledExecutorService TIMERS = IdleThreads.serial("hypha-run-timers");

    private RunThreads() {}

    static Thread.Builder named(String name) {
        return Thread.ofPlatform().daemon().name("hypha-run-" + name);
    }

    /// Repeats a step that does not block, and makes up for none after a pause of this JVM.
    static Future<?> every(Duration period, Runnable step) {
        return TIMERS.scheduleWithFixedDelay(step, period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
    }

    /// Runs a step that does not block.
    static void after(Duration pause, Runnable step) {
        var _ = TIMERS.schedule(step, pause.toNanos(), TimeUnit.NANOSECONDS);
    }
}
