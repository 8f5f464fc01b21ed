package dev.hypha.spi.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import java.util.Map;
import java.util.Optional;

/// `hypha run`, as the runtime sees it from inside the program that it has started. Thread safe.
public abstract class Launcher {
    /// The property by which a worker learns the bytes of memory that it may use, where no container shows them.
    public static final String GRANTED_MEMORY = "hypha.run.granted-memory";

    private static volatile Optional<Launcher> current = Optional.empty();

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

    /// Starts a client of the workers that have the program's code.
    public abstract DistributedRuntime open();

    /// What the workers were given that can change a result, by the keys `property NAME`, `variable NAME` and
    /// `setting NAME`. The values may be secrets.
    public Map<String, String> conditions() {
        return Map.of();
    }

    /// Counts a result that a scope has taken from an earlier run.
    public abstract void countRemembered(Call<?> call);

    /// Whether workers have a variable of this process.
    public abstract boolean sendsVariable(String name);

    /// Whether a node is a client of [#open], and not a runtime that the program has built itself.
    public abstract boolean hasOpened(NodeId node);
}
