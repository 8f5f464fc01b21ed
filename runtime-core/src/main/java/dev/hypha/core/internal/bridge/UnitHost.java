package dev.hypha.core.internal.bridge;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.spi.NodeSetup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The units of code of one node. The library `units` loads them, and other libraries use them. Thread safe.
public interface UnitHost {
    // ---- for the library that loads units

    /// Lets callers wait for this node's offers until [#started].
    ///
    /// @param load begins to load a version that is offered and not installed; must not block
    void starting(Consumer<String> load);

    /// Reports that all versions are offered.
    void started();

    /// Tells callers of a version, or of a change to it.
    void offer(UnitOffer offer);

    /// Starts no more calls of a version.
    void withdraw(String version);

    /// Makes loaded code available for calls.
    ///
    /// @param bindings the objects on which instance methods run
    InstalledUnit install(String version, CatalogueSet catalogues, Map<Class<?>, Object> bindings, ClassLoader classes);

    /// Runs the setups of a unit.
    ///
    /// @param settings those of the deployment; the node's own take precedence
    /// @throws IllegalStateException `HYP-RUN-008` if one fails
    Setups setUp(String version, List<NodeSetup> setups, Map<String, String> settings);

    /// What the setups of a unit have made.
    ///
    /// @param closing closes their resources
    record Setups(Map<Class<?>, Object> bindings, Runnable closing) {}

    /// Returns an object that the node's program or one of its own setups has bound.
    <T> Optional<T> bound(Class<T> type);

    /// Sends this node's calls of a loader's functions to a version, unless they name a unit.
    void route(ClassLoader program, String version);

    /// Whether this node's copy of a version runs on this thread, or has started it.
    boolean runsOnThisThread(String version);

    // ---- for other libraries

    /// Returns the version that a call in a unit would take now.
    ///
    /// @throws IllegalStateException `HYP-UNIT-001` if no worker offers one within the placement's timeout
    String versionOf(String unit) throws InterruptedException;

    /// Returns a unit if this node has it loaded, and otherwise begins to load it.
    ///
    /// @param unit a name with or without a version
    Optional<InstalledUnit> ifLoaded(String unit);

    /// Loads a unit, and keeps it on this node.
    ///
    /// @throws IllegalStateException `HYP-UNIT-001` if this node cannot
    Use use(String unit) throws InterruptedException;

    /// Does the same until the call on this thread ends.
    InstalledUnit useInTask(String unit) throws InterruptedException;

    /// Keeps a unit on its node until it is closed.
    interface Use extends AutoCloseable {
        /// The unit.
        InstalledUnit unit();

        @Override
        void close();
    }
}
