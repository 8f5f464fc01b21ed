package dev.hypha.testkit.soak;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.ThrowableData;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.testkit.internal.mix.MixCaller;
import dev.hypha.testkit.internal.mix.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/// Spawns the calls of a mix from one node until it is stopped. They come in bursts, so that queues fill and empty.
final class Load {
    private static final int UNFINISHED_MAX = 48;
    private static final int BURST_MAX = 16;

    /// The time for which a call counts as unfinished after its end. It limits the rate, and so the cost of a round.
    private static final Duration PAUSE = Duration.ofMillis(60);

    /// The same for calls that use a processor, or whose end the caller does not see.
    private static final Duration LONG_PAUSE = Duration.ofMillis(600);

    private final MixCaller caller;
    private final String node;
    private final Mix mix;
    private final Semaphore room = new Semaphore(UNFINISHED_MAX);
    private final Phaser spawning = new Phaser(1);
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final Thread thread = Thread.ofVirtual().name("load").unstarted(this::spawnAll);

    private Load(DistributedRuntime runtime, Mix mix) {
        this.caller = new MixCaller(runtime);
        this.node = runtime.self().id().name();
        this.mix = mix;
    }

    /// Starts the load. Each node may have one for a mix.
    static Load start(DistributedRuntime runtime, Mix mix) {
        Load load = new Load(runtime, mix);
        load.thread.start();
        return load;
    }

    private void spawnAll() {
        RandomGenerator random = new SplittableRandom(mix.seed());
        try {
            for (int number = 1; ; ) {
                int burst = 1 + random.nextInt(BURST_MAX);
                room.acquire(burst);
                spawning.bulkRegister(burst);
                for (int i = 0; i < burst; i++) {
                    Plan plan = mix.plan(node + ":" + number++);
                    Thread.startVirtualThread(() -> follow(plan)); // a scope blocks its thread
                }
                Thread.sleep(burst);
            }
        } catch (InterruptedException stopped) {
            spawning.arrive();
        }
    }

    private void follow(Plan plan) {
        try {
            for (JoinHandle<?> each : spawn(plan)) {
                var _ = each.outcome();
            }
            Thread.sleep(plan.has(Feature.COMPUTING) || plan.has(Feature.DETACHED) ? LONG_PAUSE : PAUSE);
            room.release();
        } catch (InterruptedException e) {
            errors.add("the caller of " + plan.name() + " was interrupted");
        }
    }

    private List<JoinHandle<?>> spawn(Plan plan) throws InterruptedException {
        try {
            return caller.spawn(plan);
        } catch (RuntimeException | Error e) {
            errors.add(
                    "spawning " + plan.name() + " threw " + ThrowableData.of(e).stackTrace());
            return List.of();
        } finally {
            spawning.arriveAndDeregister();
        }
    }

    /// Stops spawning, but does not wait for outcomes.
    ///
    /// @return a line for each thing that went wrong at the caller
    List<String> stop() throws InterruptedException {
        thread.interrupt();
        try {
            spawning.awaitAdvanceInterruptibly(0, Ledger.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            errors.add(spawning.getUnarrivedParties() + " spawns or scopes of " + node + " do not return");
        }
        return List.copyOf(errors);
    }
}
