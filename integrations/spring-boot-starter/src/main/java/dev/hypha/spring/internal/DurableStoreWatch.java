package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.DurableHooks;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.OnceLog;
import dev.hypha.spring.HyphaRuntime;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Tells the health indicators whether the store can be used, and stores the declared schedules as soon as it can.
final class DurableStoreWatch {
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final ManagedRuntime runtime;
    private final Durable durable;
    private final List<DeclaredSchedule> unstored;
    private final CountDownLatch looked = new CountDownLatch(1);
    private final OnceLog warnings = new OnceLog(HyphaRuntime.class);

    private DurableStoreWatch(ManagedRuntime runtime, Durable durable, List<DeclaredSchedule> schedules) {
        this.runtime = runtime;
        this.durable = durable;
        this.unstored = new ArrayList<>(schedules);
    }

    /// Waits a moment for the first answer, so that a wrong set-up never counts as ready.
    static BackgroundLoop start(ManagedRuntime runtime, Durable durable, List<DeclaredSchedule> schedules) {
        DurableStoreWatch watch = new DurableStoreWatch(runtime, durable, schedules);
        BackgroundLoop loop = new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-durable-health"), watch::look)
                .startAfter(Duration.ZERO);
        try {
            boolean unusedInTime = watch.looked.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return loop;
    }

    private Duration look() {
        // An application with another kind of database may have the library, and never use it.
        Optional<DurableException> problem =
                DurableHooks.storeProblem(runtime).filter(it -> !DurableHooks.isOfOtherDatabase(it));
        runtime.reportStore(
                problem.map(it -> new ManagedRuntime.StoreProblem(String.valueOf(it.getMessage()), isOfSetUp(it))));
        if (problem.isEmpty()) {
            unstored.removeIf(this::tryToStore);
        }
        looked.countDown();
        return PERIOD;
    }

    private static boolean isOfSetUp(DurableException e) {
        return e.kind() == DurableException.Kind.UNUSABLE
                || (e.getCause() instanceof SQLException cause
                        && String.valueOf(cause.getSQLState()).matches("42501|42P01|3F000"));
    }

    private boolean tryToStore(DeclaredSchedule schedule) {
        try {
            schedule.storeIn(durable);
            return true;
        } catch (DurableException e) {
            warnings.warn(
                    schedule.name(),
                    e.getMessage() + ". The schedule '" + schedule.name() + "' is stored as soon as possible");
            return false;
        }
    }
}
