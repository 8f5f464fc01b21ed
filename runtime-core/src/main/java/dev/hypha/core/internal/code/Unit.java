package dev.hypha.core.internal.code;

import dev.hypha.Call;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.InstalledUnit;
import dev.hypha.core.internal.bridge.UnitLoader;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Functions that belong together, with their codec and their classes: those of the class path, or a version of a unit
/// that was deployed. Two versions have the same ids and names of types, so each needs all of these. Thread safe.
public final class Unit implements InstalledUnit {
    private static final int UNINSTALLED = Integer.MIN_VALUE;

    private final String version;
    private final String name;
    private final CatalogueSet catalogues;
    private final BoundFunctions functions;
    private final ValueCodec values;
    private final ValueCodec results;
    private final Isolation isolation;
    private final ClassLoader classes;
    private final AtomicInteger users = new AtomicInteger();
    private final LongAdder calls = new LongAdder();
    private final Queue<Runnable> endings = new ConcurrentLinkedQueue<>();

    /// @param version empty for the class path
    /// @param results reads what other units return to this code
    public Unit(
            String version,
            CatalogueSet catalogues,
            BoundFunctions functions,
            ValueCodec values,
            ValueCodec results,
            ClassLoader classes) {
        this.version = version;
        this.name = UnitNames.nameOf(version);
        this.catalogues = catalogues;
        this.functions = functions;
        this.values = values;
        this.results = results;
        this.isolation = new Isolation(values);
        this.classes = classes;
    }

    /// Returns the unit whose jars have a function's generated code, or null.
    public static @Nullable Unit defining(FunctionDescriptor<?, ?> function) {
        return of(function.getClass().getClassLoader());
    }

    public static @Nullable Unit of(@Nullable ClassLoader loader) {
        return loader instanceof UnitLoader classes ? (Unit) classes.unit() : null;
    }

    /// Keeps a call in the version whose code has made it, unless it names another unit or a version.
    public static <R> Call<R> keptInOwn(Call<R> call) {
        @Nullable Unit own = defining(call.function());
        return own != null && call.unit().orElse(own.name).equals(own.name) ? call.in(own.version) : call;
    }

    public boolean isClassPath() {
        return version.isEmpty();
    }

    @Override
    public String version() {
        return version;
    }

    /// The name without the version.
    public String name() {
        return name;
    }

    @Override
    public CatalogueSet catalogues() {
        return catalogues;
    }

    public BoundFunctions functions() {
        return functions;
    }

    public ValueCodec values() {
        return values;
    }

    public Isolation isolation() {
        return isolation;
    }

    @Override
    public ClassLoader classes() {
        return classes;
    }

    // ---- the buffers of connections, whose codec is that of the class path

    public WireReader reader(WireReader in) {
        return isClassPath() ? in : new WireReader(values, in.buffer());
    }

    /// The codec for the result that a version of any unit returns to this code.
    public ValueCodec results() {
        return results;
    }

    public WireReader resultReader(ByteBuffer bytes) {
        return new WireReader(results, bytes);
    }

    /// The codec for values that go to a peer.
    public ValueCodec valuesFor(@Nullable ValueCodec agreed) {
        return isClassPath() && agreed != null ? agreed : values;
    }

    public WireWriter writer(WireWriter out, @Nullable ValueCodec agreed) {
        return isClassPath() && agreed == null
                ? out
                : new WireWriter(valuesFor(agreed), out.buffer()) {
                    @Override
                    protected void grow(int needed) {
                        out.ensure(needed);
                        buffer(out.buffer());
                    }
                };
    }

    // ---- its users

    /// Counts a user, who must [#leave]. Not for the class path.
    ///
    /// @return false if it is uninstalled
    public boolean enter() {
        if (users.getAndUpdate(count -> count == UNINSTALLED ? count : count + 1) == UNINSTALLED) {
            return false;
        }
        calls.increment();
        return true;
    }

    public void leave() {
        users.decrementAndGet();
    }

    @Override
    public int users() {
        return Math.max(0, users.get());
    }

    @Override
    public long calls() {
        return calls.sum();
    }

    public void whenUninstalled(Runnable action) {
        if (!isClassPath()) {
            endings.add(action);
        }
    }

    @Override
    public boolean uninstall() {
        if (!users.compareAndSet(0, UNINSTALLED)) {
            return users.get() == UNINSTALLED;
        }
        for (@Nullable Runnable each = endings.poll(); each != null; each = endings.poll()) {
            each.run();
        }
        return true;
    }
}
