package dev.hypha.core;

import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The objects, labels and listeners that a node has from its program and from [NodeSetup]s. Closed with the node.
public final class PreparedNode implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(NodeSetup.class);

    final String name;
    final Map<String, String> settings = new HashMap<>();
    private final Set<String> asked = new TreeSet<>();
    final Map<Class<?>, Object> objects = new LinkedHashMap<>();
    final Map<String, String> labels = new LinkedHashMap<>();
    final List<Class<?>> setupClasses = new ArrayList<>();
    final List<RuntimeListener> listeners = new ArrayList<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    private PreparedNode(String name) {
        this.name = name;
    }

    /// The data of a node that no setup has prepared.
    ///
    /// @param bindings the objects that the program binds, by the class that declares the functions
    /// @return a node without labels and listeners
    public static PreparedNode without(Map<Class<?>, Object> bindings) {
        PreparedNode prepared = new PreparedNode("");
        prepared.objects.putAll(bindings);
        return prepared;
    }

    /// @param onClassPath whether the setups include those that service lists name
    /// @throws IllegalStateException `HYP-RUN-008` if a setup throws, or if two of them conflict
    static PreparedNode by(
            Collection<NodeSetup> setups,
            boolean onClassPath,
            String name,
            Map<String, String> settings,
            Map<Class<?>, Object> bindings) {
        PreparedNode prepared = run(setups, name, settings);
        prepared.objects.putAll(bindings);
        Set<String> asked = prepared.asked;
        Set<String> unused = new TreeSet<>(settings.keySet());
        unused.removeAll(asked);
        if (!unused.isEmpty() && !Catalogues.haveOwnProcess()) { // whose constructors get all settings
            LOG.warn(
                    "node {} has no use for the settings {}: {}. Is the NodeSetup that reads them {}?",
                    name,
                    unused,
                    setups.isEmpty()
                            ? "it has no NodeSetup"
                            : "its setups read " + (asked.isEmpty() ? "no settings" : "only " + asked),
                    onClassPath
                            ? "listed in " + SetupFinder.LIST
                            : "given to the runtime's builder, or setupsOnClassPath() switched on");
        }
        return prepared;
    }

    /// Runs the setups of a unit. The node has started long ago, so they cannot change it.
    static PreparedNode ofUnit(String version, List<NodeSetup> setups, String name, Map<String, String> settings) {
        PreparedNode prepared = run(setups, name, settings);
        if (!prepared.labels.isEmpty() || !prepared.listeners.isEmpty()) {
            LOG.warn(
                    "node {} ignores the labels and listeners of {}; a unit's setup can only bind objects",
                    name,
                    version);
            prepared.listeners.forEach(RuntimeListener::discarded);
        }
        return prepared;
    }

    private static PreparedNode run(Collection<NodeSetup> setups, String name, Map<String, String> settings) {
        PreparedNode prepared = new PreparedNode(name);
        prepared.settings.putAll(settings);
        List<SetupAccess> before = new ArrayList<>();
        for (NodeSetup each : setups) {
            SetupAccess access = new SetupAccess(each, settings, prepared, List.copyOf(before));
            try {
                access.run();
            } catch (RuntimeException | Error e) {
                prepared.close();
                prepared.listeners.forEach(RuntimeListener::discarded);
                throw e;
            }
            before.add(access);
            prepared.setupClasses.add(each.getClass());
            prepared.asked.addAll(access.asked());
            LOG.info("node {} was set up by {}", name, SetupFinder.named(each.getClass()));
        }
        return prepared;
    }

    /// The objects on which functions run.
    ///
    /// @return the objects by the class that declares the functions
    public Map<Class<?>, Object> bindings() {
        return Map.copyOf(objects);
    }

    /// The node's labels.
    ///
    /// @param own labels from other sources, which have precedence over those of setups
    /// @return all labels
    public Map<String, String> labels(Map<String, String> own) {
        Map<String, String> all = new LinkedHashMap<>(labels);
        all.putAll(own);
        return all;
    }

    /// The listeners of the node.
    ///
    /// @param own listeners that the program has given; they are called first
    /// @return all listeners
    public List<RuntimeListener> listeners(List<RuntimeListener> own) {
        List<RuntimeListener> all = new ArrayList<>(own);
        all.addAll(listeners);
        return all;
    }

    void closeAtEnd(AutoCloseable resource) {
        resources.push(resource);
    }

    /// Closes the resources that the setups have opened, the last one first. A second call does nothing.
    @Override
    public synchronized void close() {
        for (@Nullable AutoCloseable each = resources.poll(); each != null; each = resources.poll()) {
            try {
                each.close();
            } catch (Exception e) {
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                LOG.warn("{}, which a setup of node {} has opened, could not be closed", each, name, e);
            }
        }
    }
}
