package dev.hypha.core;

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
import dev.hypha.spi.NodeSetup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [UnitHost] of one node: changes its [NodeUnits], and tells its callers and its [Routing]. Thread safe.
final class LibraryUnitHost implements UnitHost {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final NodeBase node;
    private final NodeUnits units;
    private final UnitOffers offers;
    private final Executions executions;
    private final Routing routing;
    private final Map<Class<?>, Object> bindings;

    LibraryUnitHost(NodeBase node, Executions executions, Routing routing, Map<Class<?>, Object> bindings) {
        this.node = node;
        this.units = node.units();
        this.offers = units.offers();
        this.executions = executions;
        this.routing = routing;
        this.bindings = bindings;
    }

    /// The unit whose code runs on this thread, or has started it.
    Unit ofThisThread() {
        @Nullable Unit unit = Unit.of(Thread.currentThread().getContextClassLoader());
        return unit != null
                ? unit
                : units.isEmpty() || Execution.currentOrNull() != null ? node.classPath() : onStack();
    }

    /// A thread of the common pool has the loader of the JVM, whoever uses it.
    private Unit onStack() {
        return StackWalker.getInstance(
                        Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES))
                .walk(frames -> frames.flatMap(each -> Stream.ofNullable(
                                Unit.of(each.getDeclaringClass().getClassLoader())))
                        .findFirst())
                .orElse(node.classPath());
    }

    @Override
    public boolean runsOnThisThread(String version) {
        return ofThisThread().equals(units.find(version));
    }

    @Override
    public void route(ClassLoader program, String version) {
        units.route(program, version);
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
            executions.tell(change);
        }
        routing.destinations().changed();
    }

    @Override
    public void starting(Consumer<String> loading) {
        units.loadWith(loading);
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
        BoundFunctions functions = node.classPath().functions().ofUnit(catalogues.functions(), objects);
        Unit unit = new Unit(version, catalogues, functions, values, values.renewing(), classes);
        unit.whenUninstalled(() -> units.remove(unit));
        if (classes instanceof UnitLoader loader) {
            loader.belongsTo(unit);
            unit.whenUninstalled(() -> routing.health().forget(catalogues.functions()));
            unit.whenUninstalled(ForyCodec::forgetClasses);
        }
        units.add(unit);
        return unit;
    }

    @Override
    public Setups setUp(String version, List<NodeSetup> setups, Map<String, String> deployed) {
        return units.setUp(version, setups, deployed);
    }

    @Override
    public <T> Optional<T> bound(Class<T> type) {
        return Optional.ofNullable(type.cast(bindings.get(type)));
    }

    // ---- other libraries

    @Override
    public String versionOf(String unit) throws InterruptedException {
        long until = System.nanoTime() + node.options().placementTimeout().toNanos();
        Destinations destinations = routing.destinations();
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
        String version = routing.destinations().units().versionOf(unit);
        return Optional.ofNullable(units.findOrLoad(version));
    }

    private Unit await(String unit) throws InterruptedException {
        String version = versionOf(unit);
        while (true) {
            boolean isComplete = offers.isComplete();
            @Nullable Unit entered = units.enter(version);
            if (entered != null) {
                return entered;
            } else if ((isComplete && !offers.has(version)) || node.status().isClosed()) {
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
