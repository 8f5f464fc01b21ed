package dev.hypha.spring.internal;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.ApplicationSchedules;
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
import java.util.function.Consumer;

/// Tells the health indicators whether the store can be used, and stores the declared schedules as soon as it can.
final class DurableStoreWatch {
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final ManagedRuntime runtime;
    private final DurableStoreChoice store;
    private final ApplicationSchedules schedules;
    private final List<DeclaredSchedule> unstored;

    /// Those of the last look. Another application may have stored the same name at that moment.
    private final List<DeclaredSchedule> unconfirmed = new ArrayList<>();

    private final List<Consumer<ApplicationSchedules>> checks = new ArrayList<>();
    private final CountDownLatch looked = new CountDownLatch(1);
    private final OnceLog warnings = new OnceLog(HyphaRuntime.class);
    private boolean hasComparedStore;

    private DurableStoreWatch(ManagedRuntime runtime, DurableStoreChoice store, List<DeclaredSchedule> declared) {
        this.runtime = runtime;
        this.store = store;
        this.schedules = new ApplicationSchedules(runtime, store.application());
        this.unstored = new ArrayList<>(declared);
    }

    /// Waits a moment for the first answer, so that a wrong set-up never counts as ready.
    static BackgroundLoop start(
            ManagedRuntime runtime,
            DurableStoreChoice store,
            List<DeclaredSchedule> declared,
            List<Consumer<ApplicationSchedules>> checks) {
        DurableStoreWatch watch = new DurableStoreWatch(runtime, store, declared);
        watch.checks.addAll(checks);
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
        Optional<DurableException> problem = DurableHooks.storeProblem(runtime);
        // An application with another kind of database may have the library, and never use it.
        runtime.reportStore(problem.filter(it -> !DurableHooks.isOfOtherDatabase(it))
                .map(it -> new ManagedRuntime.StoreProblem(String.valueOf(it.getMessage()), isOfSetUp(it))));
        if (problem.isEmpty() && !hasComparedStore) {
            hasComparedStore = true;
            store.warnIfTransactionsAreNotJoined(runtime);
        }
        if (problem.filter(it -> !DurableHooks.isOfOtherDatabase(it)).isEmpty()) {
            unconfirmed.removeIf(each -> attempt(each, () -> {
                if (each.isReplacedIn(schedules)) {
                    unstored.add(each);
                }
            }));
            unstored.removeIf(each -> attempt(each, () -> {
                each.storeIn(schedules);
                unconfirmed.add(each);
            }));
        }
        if (problem.isEmpty()) {
            checks.removeIf(this::hasRun);
        }
        looked.countDown();
        return PERIOD;
    }

    private boolean hasRun(Consumer<ApplicationSchedules> check) {
        try {
            check.accept(schedules);
            return true;
        } catch (DurableException e) {
            return false; // the next look reports what is wrong with the store
        }
    }

    private static boolean isOfSetUp(DurableException e) {
        return e.kind() == DurableException.Kind.UNUSABLE
                || (e.getCause() instanceof SQLException cause
                        && String.valueOf(cause.getSQLState()).matches("42501|42P01|3F000"));
    }

    private boolean attempt(DeclaredSchedule schedule, Runnable request) {
        try {
            request.run();
            return true;
        } catch (DurableException e) {
            warnings.warn(
                    schedule.name(),
                    e.getMessage() + ". The schedule '" + schedule.name() + "' is stored as soon as possible");
            return false;
        }
    }
}
