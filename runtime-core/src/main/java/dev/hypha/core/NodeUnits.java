package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.remember.Remembering;
import dev.hypha.core.internal.remember.Surroundings;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.Launcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The units of one node: those that it has installed, and the versions that it offers to its callers. Thread safe.
final class NodeUnits {

    static final String NO_FUNCTION = "HYP-UNIT-002";

    private final NodeBase node;
    private final Unit classPath;
    private final Map<String, Unit> installed = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> settingsByVersion = new ConcurrentHashMap<>();
    private final UnitOffers offers = new UnitOffers(true);
    private volatile Consumer<String> load = _ -> {};
    private volatile Map<String, String> settings = Map.of();
    private volatile List<Class<?>> setupClasses = List.of();
    private @Nullable Remembering remembering;
    private volatile @Nullable Route route;

    private record Route(ClassLoader program, String version) {}

    NodeUnits(NodeBase node, Unit classPath) {
        this.node = node;
        this.classPath = classPath;
    }

    UnitOffers offers() {
        return offers;
    }

    void setUpBy(PreparedNode prepared) {
        settings = Map.copyOf(prepared.settings);
        setupClasses = List.copyOf(prepared.setupClasses);
    }

    /// The settings that the setups of a unit have seen.
    Map<String, String> settingsOf(Unit unit) {
        return settingsByVersion.getOrDefault(unit.version(), settings);
    }

    /// The unit whose code makes the calls of a function.
    Unit of(FunctionDescriptor<?, ?> function) {
        @Nullable Unit unit = Unit.defining(function);
        return unit == null ? classPath : unit;
    }

    // ---- calls

    /// Made by the first scope that remembers, so that other programs load none of it.
    synchronized Remembering remembering(Map<Class<?>, Object> bindings) {
        if (remembering == null) {
            remembering = new Remembering(
                    this::codecOf,
                    node.propagators(),
                    file -> node.files().commonNameOf(file),
                    function -> new Surroundings(
                            of(function).catalogues(),
                            settingsOf(of(function)),
                            setupClasses,
                            bindings,
                            Launcher.current()
                                    .filter(it -> it.hasOpened(node.id()))
                                    .isEmpty()));
        }
        return remembering;
    }

    ValueCodec codecOf(Call<?> call) {
        return of(call.function()).values();
    }

    void route(ClassLoader program, String version) {
        route = new Route(program, version);
    }

    /// Applies the [#route] to a call that names no unit.
    <R> Call<R> routed(Call<R> call) {
        @Nullable Route known = route;
        return known != null
                        && call.unit().isEmpty()
                        && known.program.equals(call.function().getClass().getClassLoader())
                ? call.in(known.version)
                : call;
    }

    /// Counts a call as a user of a version, or begins to load that.
    ///
    /// @return null if the call cannot start now; [#refusal] says why
    @Nullable
    Unit enter(String version) {
        if (!offers.has(version)) {
            return null;
        }
        @Nullable Unit unit = installed.get(version);
        if (unit != null && unit.enter()) {
            return unit;
        }
        load.accept(version);
        return null;
    }

    /// Returns `Rejected` while the version is being loaded.
    Failure refusal(String version) {
        return offers.has(version)
                ? node.full()
                : new Failure.Incompatible(
                        UnitOffers.MISSING,
                        "node " + node.id() + " " + offers.whyNot(version) + "; see 'hypha unit ls'",
                        false);
    }

    /// Returns why a unit cannot run a function, or null if it can.
    static @Nullable Failure lack(Unit unit, long function) {
        BoundFunctions.@Nullable Entry entry = unit.functions().get(function);
        if (entry != null && !entry.isUnbound()) {
            return null;
        }
        return new Failure.Incompatible(
                NO_FUNCTION,
                entry == null
                        ? unit.version() + " has no function with this name, signature and version ("
                                + Long.toHexString(function) + "); 'hypha unit describe " + unit.version()
                                + "' lists those that it has"
                        : unit.version() + " has no object for "
                                + entry.descriptor().name() + "; bind one in a NodeSetup of the unit",
                false);
    }

    // ---- loading

    /// Sets what loads a version that is offered, but not installed.
    void loadWith(Consumer<String> loading) {
        load = loading;
        offers.expectMore();
    }

    UnitHost.Setups setUp(String version, List<NodeSetup> setups, Map<String, String> deployed) {
        Map<String, String> all = new HashMap<>(deployed);
        all.putAll(settings);
        PreparedNode prepared = PreparedNode.ofUnit(version, setups, node.id().name(), all);
        settingsByVersion.put(version, Map.copyOf(all));
        return new UnitHost.Setups(prepared.bindings(), () -> {
            settingsByVersion.remove(version);
            prepared.close();
        });
    }

    void add(Unit unit) {
        installed.put(unit.version(), unit);
    }

    void remove(Unit unit) {
        installed.remove(unit.version(), unit);
    }

    boolean isEmpty() {
        return installed.isEmpty();
    }

    @Nullable
    Unit find(String version) {
        return installed.get(version);
    }

    /// Returns an offered version if it is installed, and otherwise begins to load it.
    @Nullable
    Unit findOrLoad(String version) {
        @Nullable Unit loaded = offers.has(version) ? installed.get(version) : null;
        if (loaded == null && offers.has(version)) {
            load.accept(version);
        }
        return loaded;
    }
}
