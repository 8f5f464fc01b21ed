package dev.hypha.testkit.cluster;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.DurableHooks;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The store of a [TestCluster]'s durable calls, with a clock that the test moves forward. It needs
/// `dev.hypha:durable`.
///
/// Delays, sleeps, the timeouts of signals, schedules, rates and retention follow this clock. Leases and the deadlines
/// of runs do not. Thread safe.
public final class DurableClock implements AutoCloseable {
    private static final Duration LEASE = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final TestCluster cluster;
    private final Optional<Path> folder;
    private final DurableHooks.Restarts restarts = new DurableHooks.Restarts();
    private final Set<FoundWait> skipped = ConcurrentHashMap.newKeySet();
    private volatile boolean restartsParents;

    private record FoundWait(String id, String name, Instant end) {}

    private DurableClock(TestCluster cluster, DurableOptions options, Optional<Path> folder) {
        this.cluster = cluster;
        this.folder = folder;
        cluster.addToNodes(node -> {
            checkRestartsIfAsked(node);
            Durable.start(node, options);
        });
    }

    /// Gives all nodes, also those that restart, a new SQLite store with a lease of 5 s.
    ///
    /// @param cluster a cluster without a store
    /// @return the clock, which the caller closes after the cluster
    public static DurableClock start(TestCluster cluster) {
        try {
            Path folder = Files.createTempDirectory("hypha-durable");
            return new DurableClock(
                    cluster, DurableOptions.sqlite(folder.resolve("calls.db")).lease(LEASE), Optional.of(folder));
        } catch (IOException e) {
            throw new UncheckedIOException("the folder of the store cannot be made", e);
        }
    }

    /// Gives all nodes another store. That store remembers how far its clock was moved, so use it only for tests.
    ///
    /// @param cluster a cluster without a store
    /// @param options the store; its lease becomes 5 s
    /// @return the clock
    public static DurableClock start(TestCluster cluster, DurableOptions options) {
        return new DurableClock(cluster, options.lease(LEASE), Optional.empty());
    }

    /// Restarts each parent after each of its steps, waits and requests from now on. One that then acts differently,
    /// such as by a clock or a random number outside a step, fails with `HYP-DUR-021`, and so does [#close].
    public void restartParents() {
        restartsParents = true;
        cluster.runtimes().forEach(this::checkRestartsIfAsked);
    }

    private void checkRestartsIfAsked(DistributedRuntime node) {
        if (restartsParents) {
            restarts.addTo(node);
        }
    }

    /// The time of the store.
    ///
    /// @return the real time, plus all advances
    public Instant now() {
        return advance(Duration.ZERO);
    }

    /// Moves the clock. A sleep that has not begun yet counts from the new time, so use [#skip] for sleeps.
    ///
    /// @param by not negative
    /// @return the new time
    public Instant advance(Duration by) {
        return DurableHooks.advanceClock(cluster.client(), by);
    }

    /// Waits until a call or one of its steps has reached a sleep or an `await`, and moves the clock to the end of that
    /// wait. A second skip of a name waits for the next wait of that name, as after `continueAsNew`.
    ///
    /// @param id the call
    /// @param name the name of the sleep or of the signal
    /// @return the new time
    /// @throws AssertionError with the call's state, if it ends or does not get there within a minute
    /// @throws InterruptedException if interrupted while waiting
    public Instant skip(String id, String name) throws InterruptedException {
        for (long begun = System.nanoTime(); ; Thread.sleep(PAUSE)) {
            boolean isLate = System.nanoTime() - begun > PATIENCE.toNanos();
            boolean isSettled = hasEnded(id) || isLate;
            boolean isIdle = DurableHooks.idleTime(cluster.client()).isPresent();
            List<FoundWait> waits = waitsOf(id, name);
            Optional<FoundWait> next = waits.stream()
                    .filter(each -> !skipped.contains(each))
                    .findFirst()
                    .or(() -> waits.stream().findFirst().filter(_ -> isSettled || isIdle));
            if (next.isPresent()) {
                skipped.add(next.get());
                Duration left = Duration.between(now(), next.get().end());
                return advance(left.isNegative() ? Duration.ZERO : left);
            } else if (isSettled) {
                throw new AssertionError(
                        "the call '" + id + "' has not reached the wait '" + name + "': " + stateOf(id));
            }
        }
    }

    /// Those of a call, and then those of its unfinished steps on any level.
    private List<FoundWait> waitsOf(String id, String name) {
        List<FoundWait> found = new ArrayList<>();
        describe(id).ifPresent(call -> {
            call.waits().stream()
                    .filter(wait -> wait.name().equals(name))
                    .flatMap(wait -> wait.until().stream())
                    .forEach(end -> found.add(new FoundWait(id, name, end)));
            call.steps().stream()
                    .map(DurableOperator.Step::status)
                    .filter(step -> !step.state().hasEnded())
                    .forEach(step -> found.addAll(waitsOf(step.id(), name)));
        });
        return found;
    }

    /// Lets the clock move by itself until a call has ended. Whenever all durable calls wait, it jumps to the next end
    /// of a sleep, timeout, delay or pause between attempts, or to the next occurrence of a schedule.
    ///
    /// So send signals first: their timeouts pass too. The clock does not jump while a call is due but paused, or
    /// waits in memory with `within`, a time limit or spawned calls. Use [#skip] for these.
    ///
    /// @param id the call
    /// @return the new time
    /// @throws AssertionError with the call's state, if it has not ended within a minute
    /// @throws InterruptedException if interrupted while waiting
    public Instant skipUntilEnded(String id) throws InterruptedException {
        for (long begun = System.nanoTime(); System.nanoTime() - begun <= PATIENCE.toNanos(); Thread.sleep(PAUSE)) {
            Optional<Duration> idle = DurableHooks.idleTime(cluster.client());
            if (hasEnded(id)) { // only now, or the clock could jump once more after its end
                return now();
            }
            idle.filter(Duration::isPositive).ifPresent(this::advance);
        }
        throw new AssertionError("the call '" + id + "' has not ended: " + stateOf(id));
    }

    private Optional<DurableOperator.Details> describe(String id) {
        return Durable.of(cluster.client()).operator().describe(id);
    }

    private boolean hasEnded(String id) {
        return describe(id).filter(call -> call.status().state().hasEnded()).isPresent();
    }

    private String stateOf(String id) {
        return describe(id).map(Object::toString).orElse("there is no such call");
    }

    /// Deletes the store, if it is a temporary one.
    ///
    /// @throws AssertionError if a parent has acted differently after a [restart][#restartParents]
    @Override
    public void close() {
        if (folder.isPresent()) {
            try {
                NodeFolder.deleteTree(folder.get());
            } catch (IOException e) {
                // It is in the temporary folder.
            }
        }
        if (!restarts.findings().isEmpty()) {
            throw new AssertionError("HYP-DUR-021 " + String.join("\n", restarts.findings()));
        }
    }
}
