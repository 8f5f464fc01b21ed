package dev.hypha.cli.internal.run.workers;

import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.util.Optional;

/// What gives a run its hosts, as far as that concerns all of them. Thread safe.
public interface Scheduler extends AutoCloseable {
    /// For hosts that are always there.
    Scheduler NONE = new Scheduler() {};

    /// Asks for as many machines as the run wants now, and for others in place of those that can take no worker.
    /// Called every second. Without it, each [Host] asks for its own.
    default void keep(int machines) throws IOException, InterruptedException {}

    /// Called when a worker's process has begun on one of its machines.
    default void workerStarts() {}

    /// Whether it has said that all machines of the run wait for room, which may take hours.
    default boolean hasQueuedAll() {
        return false;
    }

    /// The image of the machines, if the user has chosen one.
    default Optional<Launcher.Image> image() {
        return Optional.empty();
    }

    /// What it would be asked for, for a dry run.
    default Optional<String> request() throws InterruptedException {
        return Optional.empty();
    }

    /// Gives back what it still holds, after the workers have ended.
    @Override
    default void close() {}
}
