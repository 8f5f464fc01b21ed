package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.bridge.InstalledUnit;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.bridge.UnitLoader;
import dev.hypha.core.internal.bridge.UnitOffer;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.code.UnitOffers;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.core.internal.support.Once;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.ValueCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The units of one node: those that it has installed, and the versions that it offers to its callers. Thread safe.
final class NodeUnits implements UnitHost {

    static final String NO_FUNCTION = "HYP-UNIT-002";

    private static final Duration PAUSE = Duration.ofMillis(20);

    private final NodeParts node;
    private final Unit classPath;
    private final Map<Class<?>, Object> bindings;
    private final Map<String, Unit> installed = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> settingsByVersion = new ConcurrentHashMap<>();
    private final UnitOffers offers = new UnitOffers(true);
    private volatile Consumer<String> load = _ -> {};
    private volatile Map<String, String> settings = Map.of();
    private volatile @Nullable Route route;

    private record Route(ClassLoader program, String version) {}

    NodeUnits(NodeParts node, Unit classPath, Map<Class<?>, Object> bindings) {
        this.node = node;
        this.classPath = classPath;
        this.bindings = bindings;
    }

    UnitOffers offers() {
        return offers;
    }

    void settings(Map<String, String> ofSetups) {
        settings = Map.copyOf(ofSetups);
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

    /// The unit whose code runs on this thread, or has started it.
    Unit ofThisThread() {
        @Nullable Unit unit = Unit.of(Thread.currentThread().getContextClassLoader());
        return unit != null ? unit : installed.isEmpty() || Execution.currentOrNull() != null ? classPath : onStack();
    }

    /// A thread of the common pool has the loader of the JVM, whoever uses it.
    private Unit onStack() {
        return StackWalker.getInstance(
                        Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES))
                .walk(frames -> frames.flatMap(each -> Stream.ofNullable(
                                Unit.of(each.getDeclaringClass().getClassLoader())))
                        .findFirst())
                .orElse(classPath);
    }

    // ---- calls

    ValueCodec codecOf(Call<?> call) {
        return of(call.function()).values();
    }

    @Override
    public void route(ClassLoader program, String version) {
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

    @Override
    public boolean runsOnThisThread(String version) {
        return ofThisThread().equals(installed.get(version));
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

    // ---- offers

    /// Sends all offers to a new caller.
    synchronized void tell(CalleeSession session) {
        offers.all().forEach(offer -> session.tell(new UnitFrame.Offered(offer)));
        if (offers.isComplete()) {
            session.tell(new UnitFrame.Complete());
        }
    }

    private void change(UnitFrame change) {
        synchronized (this) {
            offers.apply(change);
            node.executions().tell(change);
        }
        node.peers().changed();
    }

    @Override
    public void starting(Consumer<String> loading) {
        load = loading;
        offers.expectMore();
    }

    @Override
    public void started() {
        change(new UnitFrame.Complete());
    }

    @Override
    public void offer(UnitOffer offer) {
        if (!offer.equals(offers.find(offer.version()))) {
            change(new UnitFrame.Offered(offer));
        }
    }

    @Override
    public void withdraw(String version) {
        change(new UnitFrame.Withdrawn(version));
    }

    // ---- loading

    @Override
    public InstalledUnit install(
            String version, CatalogueSet catalogues, Map<Class<?>, Object> objects, ClassLoader classes) {
        ForyCodec values = ForyCodec.forUnloadable(catalogues, classes);
        BoundFunctions functions = classPath.functions().ofUnit(catalogues.functions(), objects);
        Unit unit = new Unit(version, catalogues, functions, values, values.renewing(), classes);
        unit.whenUninstalled(() -> installed.remove(version, unit));
        if (classes instanceof UnitLoader loader) {
            loader.belongsTo(unit);
            unit.whenUninstalled(() -> node.health().forget(catalogues.functions()));
            unit.whenUninstalled(ForyCodec::forgetClasses);
        }
        installed.put(version, unit);
        return unit;
    }

    @Override
    public Setups setUp(String version, List<NodeSetup> setups, Map<String, String> deployed) {
        Map<String, String> all = new HashMap<>(deployed);
        all.putAll(settings);
        PreparedNode prepared = PreparedNode.ofUnit(version, setups, node.id().name(), all);
        settingsByVersion.put(version, Map.copyOf(all));
        return new Setups(prepared.bindings(), () -> {
            settingsByVersion.remove(version);
            prepared.close();
        });
    }

    @Override
    public <T> Optional<T> bound(Class<T> type) {
        return Optional.ofNullable(type.cast(bindings.get(type)));
    }

    // ---- other libraries

    @Override
    public String versionOf(String unit) throws InterruptedException {
        long until = System.nanoTime() + node.options().placementTimeout().toNanos();
        Destinations destinations = node.peers().destinations();
        while (true) {
            UnitView view = destinations.units();
            String version = view.versionOf(unit);
            if (view.isOffered(version)) {
                return version;
            } else if (!view.mayChangeSoon() || System.nanoTime() - until >= 0) {
                throw new IllegalStateException(UnitOffers.MISSING + " " + view.whyNowhere(version));
            }
            Thread.sleep(PAUSE);
        }
    }

    @Override
    public Optional<InstalledUnit> ifLoaded(String unit) {
        String version = node.peers().destinations().units().versionOf(unit);
        @Nullable Unit loaded = offers.has(version) ? installed.get(version) : null;
        if (loaded == null && offers.has(version)) {
            load.accept(version);
        }
        return Optional.ofNullable(loaded);
    }

    private Unit await(String unit) throws InterruptedException {
        String version = versionOf(unit);
        while (true) {
            boolean isComplete = offers.isComplete();
            @Nullable Unit entered = enter(version);
            if (entered != null) {
                return entered;
            } else if ((isComplete && !offers.has(version)) || node.departure().isClosed()) {
                throw new IllegalStateException(UnitOffers.MISSING + " node " + node.id() + " " + offers.whyNot(version)
                        + "; select workers that 'hypha unit describe " + version + "' lists");
            }
            Thread.sleep(PAUSE);
        }
    }

    @Override
    public Use use(String unit) throws InterruptedException {
        Unit entered = await(unit);
        Runnable leaving = new Once(entered::leave);
        return new Use() {
            @Override
            public InstalledUnit unit() {
                return entered;
            }

            @Override
            public void close() {
                leaving.run();
            }
        };
    }

    @Override
    public InstalledUnit useInTask(String unit) throws InterruptedException {
        Execution task = Objects.requireNonNull(Execution.currentOrNull(), "a call runs on this thread");
        Unit entered = await(unit);
        task.family().uses(entered);
        return entered;
    }
}
