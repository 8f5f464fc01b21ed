package dev.hypha.simulation;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.rewriting.RewritingLoader;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs seeds, one at a time. A seed's result depends only on its number and the code.
final class Simulation {
    private final RewritingLoader loader = new RewritingLoader();
    private final Class<? extends Callable<Integer>> story;

    /// @param story has a constructor for a seed, and returns how much it has done
    Simulation(Class<? extends Callable<Integer>> story) {
        this.story = story;
    }

    /// @param trace gets a line for all that happens, if it is wanted
    SeedResult run(long seed, @Nullable Consumer<String> trace) {
        Scheduler scheduler = new Scheduler(seed, trace);
        AtomicInteger calls = new AtomicInteger();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(
                (_, thrown) -> scheduler.trace().threw("a thread", thrown));
        try {
            scheduler.run(() -> {
                try {
                    calls.set(runScenario(seed));
                } catch (Exception e) {
                    scheduler.trace().threw("the scenario", Objects.requireNonNullElse(e.getCause(), e));
                }
            });
        } catch (IllegalStateException e) {
            scheduler.trace().threw("the scheduler", e);
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
        return new SeedResult(
                seed,
                calls.get(),
                scheduler.trace().fingerprint(),
                scheduler.trace().violations());
    }

    private int runScenario(long seed) throws Exception {
        Thread.currentThread().setContextClassLoader(loader);
        loader.resetStaticState();
        Object scenario =
                loader.loadClass(story.getName()).getConstructor(long.class).newInstance(seed);
        return (Integer) ((Callable<?>) scenario).call();
    }
}
