package dev.hypha.spi.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// `hypha run`, as the runtime sees it from inside the program that it has started. Thread safe.
public abstract class Launcher {
    /// The property by which a worker learns the bytes of memory that it may use, where no container shows them.
    public static final String GRANTED_MEMORY = "hypha.run.granted-memory";

    /// The property by which it learns the bytes of disk that it may fill, where the disk itself has more.
    public static final String GRANTED_DISK = "hypha.run.granted-disk";

    /// The property with the seconds that a scheduler leaves its calls after SIGTERM.
    public static final String DRAIN_SECONDS = "hypha.run.drain-seconds";

    private static volatile Optional<Launcher> current = Optional.empty();

    private final Set<Supplier<Set<NodeId>>> keepers = ConcurrentHashMap.newKeySet();

    /// For the one subclass.
    protected Launcher() {}

    /// Empty if the program was started in another way.
    public static Optional<Launcher> current() {
        return current;
    }

    /// Sets the launcher of this JVM.
    public static void install(Launcher launcher) {
        current = Optional.of(launcher);
    }

    /// Keeps some workers from being given back while they are idle.
    ///
    /// @param workers is asked on any thread
    /// @return ends that
    public final Runnable keep(Supplier<Set<NodeId>> workers) {
        keepers.add(workers);
        return () -> keepers.remove(workers);
    }

    /// Those that [#keep] names at present.
    public final Set<NodeId> keptWorkers() {
        return keepers.stream().flatMap(each -> each.get().stream()).collect(Collectors.toSet());
    }

    /// Starts a client of the workers that have the program's code.
    public abstract DistributedRuntime open();

    /// What the workers were given that can change a result, by the keys `property NAME`, `variable NAME` and
    /// `setting NAME`. The values may be secrets.
    public Map<String, String> conditions() {
        return Map.of();
    }

    /// The image of the workers' containers.
    ///
    /// @param digests those that have run so far
    public record Image(String name, Set<String> digests) {}

    /// Empty unless the user has chosen one.
    public abstract Optional<Image> image();

    /// The hashes that a program has on the present workers. Empty if none of them has it, or none is there.
    public abstract Set<Long> hashesOfProgram(String name);

    /// A limit that each worker has, such as the time of its job.
    ///
    /// @param text the cause and the remedy
    /// @param hadWholeWorker whether the attempt began with its worker, so that no later one could have more time
    public record Limit(String text, boolean hadWholeWorker) {}

    /// Says which limit has ended the worker of an attempt, if one has.
    ///
    /// @param startedNanos when the attempt began
    public abstract Optional<Limit> limitThatEnded(NodeId worker, long startedNanos);

    /// The workers that have started after a time.
    public abstract List<NodeId> workersSince(long nanos);

    /// Called before a node starts in this JVM.
    ///
    /// @throws IllegalStateException if it could run functions in a dry run
    public abstract void checkNewNode();

    /// Counts a result that a scope has taken from an earlier run.
    public abstract void countRemembered(Call<?> call);

    /// Whether workers have a variable of this process.
    public abstract boolean sendsVariable(String name);

    /// Whether a node is a client of [#open], and not a runtime that the program has built itself.
    public abstract boolean hasOpened(NodeId node);
}
