package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Where the functions of a run execute.
public interface Workers {
    /// The setting for how long calls and workers wait for a broken connection.
    String GRACE_KEY = "reconnect-grace";

    Duration DEFAULT_GRACE = Duration.ofMinutes(5);

    /// Begins what takes long on other machines, and returns at once.
    default void launch(RunDescription run) {}

    /// Returns when each worker that the program waits for has its code, or has failed, or when a scheduler has
    /// queued them all. It reports each failure.
    ///
    /// @param listeners those of [#connect], for a client that is started in advance
    /// @throws dev.hypha.cli.internal.run.report.LaunchException if all have failed
    void start(RunDescription run, List<RuntimeListener> listeners) throws IOException, InterruptedException;

    /// Returns a new client whose calls go to these workers.
    ClusterRuntime connect(Program program, List<RuntimeListener> listeners);

    /// Shows the last output, and leaves nothing of the run on the workers. May be called during [#start].
    ///
    /// @param hasReturned whether the program has ended normally, so that its detached calls may finish
    void end(boolean hasReturned);

    /// Called instead of [#end] while threads of the program still run, just before the JVM halts. It must give no call
    /// an outcome. Workers notice by themselves that the JVM is gone.
    default void abandon() {}

    /// A client by which they can be asked something now; empty while none runs yet.
    Optional<ClusterRuntime> clientWithWorkers();

    /// As [Launcher#image].
    default Optional<Launcher.Image> image() {
        return Optional.empty();
    }

    /// As [Launcher#limitThatEnded].
    default Optional<Launcher.Limit> limitThatEnded(String worker, long attemptNanos) {
        return Optional.empty();
    }

    /// As [Launcher#workersSince].
    default List<String> startedSince(long nanos) {
        return List.of();
    }

    /// Whether they have all variables of the program.
    default boolean inheritVariables() {
        return false;
    }

    /// What can change the result of a function on these workers. Known after [#start].
    default Map<String, String> conditions(RunDescription run) {
        return run.conditions();
    }
}
