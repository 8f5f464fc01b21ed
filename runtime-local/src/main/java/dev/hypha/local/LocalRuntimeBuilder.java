package dev.hypha.local;

import dev.hypha.ContextPropagator;
import dev.hypha.NodeId;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.Catalogues;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.NodeSetups;
import dev.hypha.core.Observation;
import dev.hypha.core.PreparedNode;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.security.Authorizer;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.RuntimeListener;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Describes a [LocalRuntime]: its logical nodes, and how they are connected.
public final class LocalRuntimeBuilder {
    private final Map<NodeId, LocalNodeBuilder> nodes = new LinkedHashMap<>();
    private final Map<Class<?>, Object> bindings = new LinkedHashMap<>();
    private final NodeSetups setups = new NodeSetups();
    private @Nullable List<Catalogue> catalogues;
    private LocalTransport transport = LocalTransport.MEMORY;
    private NodeOptions options = NodeOptions.DEFAULT;
    private Authorizer authorizer = Authorizer.ALLOW_ALL;
    private @Nullable Supplier<CheckpointStore> checkpoints;
    private final List<RuntimeListener> listeners = new ArrayList<>();
    private Map<String, String> observation = Map.of();
    private boolean closeOnShutdown;
    private boolean slowStart = true;
    private final Set<String> logContextKeys = new LinkedHashSet<>();

    LocalRuntimeBuilder() {}

    /// Adds nodes named `node-1`, `node-2` and so on.
    ///
    /// @param count the number of nodes, at least 1
    /// @return this
    public LocalRuntimeBuilder nodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("there must be at least 1 node, was " + count);
        }
        for (int i = 1; i <= count; i++) {
            node("node-" + i);
        }
        return this;
    }

    /// Adds a node.
    ///
    /// @param name its name
    /// @return this
    public LocalRuntimeBuilder node(String name) {
        return node(name, _ -> {});
    }

    /// Adds a node. The methods of the runtime use the node that was added first.
    ///
    /// @param name its name
    /// @param description sets its labels, taints and so on
    /// @return this
    /// @throws IllegalArgumentException if there already is a node with this name
    public LocalRuntimeBuilder node(String name, Consumer<LocalNodeBuilder> description) {
        LocalNodeBuilder node = new LocalNodeBuilder(new NodeId(name));
        description.accept(node);
        if (nodes.putIfAbsent(node.id(), node) != null) {
            throw new IllegalArgumentException("there are two nodes named " + name + "; give one of them another name");
        }
        return this;
    }

    /// Binds the object on which the instance methods of a class run, on all nodes.
    ///
    /// @param <T> the class
    /// @param type the class that declares the functions
    /// @param object the object on which they run
    /// @return this
    public <T> LocalRuntimeBuilder bind(Class<T> type, T object) {
        bindings.put(type, type.cast(Objects.requireNonNull(object, "object")));
        return this;
    }

    /// Lets a value of the caller's thread, such as a tenant, travel with calls.
    ///
    /// @param propagator one that all nodes have
    /// @return this
    public LocalRuntimeBuilder propagating(ContextPropagator propagator) {
        Propagators.addTo(bindings, propagator);
        return this;
    }

    /// Lets a setup open the resources that functions need, and bind their objects, when the runtime starts. This
    /// happens once for all nodes. The settings of this builder override those of a setup.
    ///
    /// @param setup several setups are used one after the other, but only the first of each class
    /// @return this
    public LocalRuntimeBuilder setup(NodeSetup setup) {
        setups.add(setup);
        return this;
    }

    /// Uses the setups that jars on the class path list in `META-INF/services`, as `hypha node` does.
    ///
    /// @return this
    public LocalRuntimeBuilder setupsOnClassPath() {
        setups.addThoseOnClassPath();
        return this;
    }

    /// Sets a value that setups read with [NodeSetup.Node#setting].
    ///
    /// @param name the setting
    /// @param value its value
    /// @return this
    public LocalRuntimeBuilder setting(String name, String value) {
        setups.setting(name, value);
        return this;
    }

    /// Limits the functions to those of these catalogues, instead of all on the class path.
    ///
    /// @param some the catalogues; several calls add up
    /// @return this
    public LocalRuntimeBuilder functions(Catalogue... some) {
        if (catalogues == null) {
            catalogues = new ArrayList<>();
        }
        catalogues.addAll(List.of(some));
        return this;
    }

    /// Sets how the nodes are connected.
    ///
    /// @param kind [LocalTransport#MEMORY] by default
    /// @return this
    public LocalRuntimeBuilder transport(LocalTransport kind) {
        transport = Objects.requireNonNull(kind, "kind");
        return this;
    }

    /// Sets the tuning options of all nodes.
    ///
    /// @param tuning the options, [NodeOptions#DEFAULT] by default
    /// @return this
    public LocalRuntimeBuilder options(NodeOptions tuning) {
        options = Objects.requireNonNull(tuning, "tuning");
        return this;
    }

    /// Sets the rules for calls from one node to another: they decide who may call which functions.
    ///
    /// @param rules [Authorizer#ALLOW_ALL] by default
    /// @return this
    public LocalRuntimeBuilder authorizer(Authorizer rules) {
        authorizer = Objects.requireNonNull(rules, "rules");
        return this;
    }

    /// Also keeps the checkpoints of tasks in a store, so that they outlive this process.
    ///
    /// @param opening opens the store when the runtime starts; the runtime closes it
    /// @return this
    public LocalRuntimeBuilder checkpoints(Supplier<CheckpointStore> opening) {
        checkpoints = Objects.requireNonNull(opening, "opening");
        return this;
    }

    /// Also keeps the checkpoints of tasks in a store, given in the form that configurations use.
    ///
    /// @param kind for example `file`
    /// @param options for example `path`, as in `docs/checkpoints.md`
    /// @return this
    public LocalRuntimeBuilder checkpoints(String kind, Map<String, String> options) {
        Map<String, String> chosen = Map.copyOf(options);
        return checkpoints(() -> CheckpointStores.open(kind, chosen));
    }

    /// Adds a listener for the events of the nodes, in addition to those that providers on the class path create.
    ///
    /// @param listener for example one that counts; several are called in the order of registration
    /// @return this
    public LocalRuntimeBuilder listener(RuntimeListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /// Sets the settings for the providers of listeners on the class path, in the form that configurations use.
    ///
    /// @param settings for example `otel` to `off`; none by default
    /// @return this
    public LocalRuntimeBuilder observation(Map<String, String> settings) {
        observation = Map.copyOf(settings);
        return this;
    }

    /// Closes the runtime when the JVM shuts down, because of SIGTERM, SIGINT or `System.exit`, so that running
    /// calls can complete within the drain timeout. Without it the process ends immediately.
    ///
    /// @return this
    public LocalRuntimeBuilder closeOnShutdown() {
        closeOnShutdown = true;
        return this;
    }

    /// Sets whether a node starts few calls of a function at first, and more while that pays. Without slow start it
    /// starts another call whenever one is blocked, which can fill the heap or exhaust a connection pool.
    ///
    /// @param enabled true by default
    /// @return this builder
    public LocalRuntimeBuilder slowStart(boolean enabled) {
        slowStart = enabled;
        return this;
    }

    /// Sends entries of the spawning thread's MDC with each call. The function has them in its MDC, and passes them on
    /// to its children.
    ///
    /// @param keys the keys of the entries, such as `requestId`; at most 16
    /// @return this builder
    public LocalRuntimeBuilder logContextKeys(String... keys) {
        logContextKeys.addAll(List.of(keys));
        return this;
    }

    /// Starts the nodes, and waits until all of them are connected to each other.
    ///
    /// @return the runtime, to be closed
    /// @throws IllegalStateException if two catalogues conflict, a setup fails, or the nodes cannot be connected
    /// @throws dev.hypha.checkpoint.CheckpointException if the store of checkpoints cannot be opened
    public LocalRuntime start() {
        List<LocalNodeBuilder> described =
                nodes.isEmpty() ? List.of(new LocalNodeBuilder(LocalRuntime.SINGLE)) : List.copyOf(nodes.values());
        CatalogueSet known = catalogues == null ? Catalogues.found() : Catalogues.only(catalogues);
        PreparedNode prepared = setups.prepare(described.getFirst().id().name(), bindings);
        LocalRuntime runtime;
        try {
            runtime = Observation.listening(
                    prepared.listeners(listeners),
                    observation,
                    all -> start(new LocalCluster(
                            described,
                            known,
                            prepared,
                            transport,
                            options,
                            authorizer,
                            all,
                            List.copyOf(logContextKeys),
                            slowStart)));
        } catch (RuntimeException e) {
            prepared.close();
            throw e;
        }
        if (closeOnShutdown) {
            runtime.closeOnShutdown();
        }
        return runtime;
    }

    private LocalRuntime start(LocalCluster cluster) {
        @Nullable CheckpointStore store = checkpoints == null ? null : checkpoints.get();
        try {
            return LocalRuntime.start(cluster, store);
        } catch (RuntimeException e) {
            if (store != null) {
                store.close();
            }
            throw e;
        }
    }
}
