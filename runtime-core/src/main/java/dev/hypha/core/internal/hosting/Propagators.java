package dev.hypha.core.internal.hosting;

import dev.hypha.ContextPropagator;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.Services;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The [ContextPropagator]s of a node, by their names. A builder binds them like the object of a function. Immutable.
public final class Propagators {
    private static final Propagators NONE = new Propagators(new TreeMap<>());
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,64}");
    private static final ScopedValue<Supplier<SortedMap<String, String>>> OF_KEPT = ScopedValue.newInstance();

    private final SortedMap<String, ContextPropagator> byName;

    private Propagators(SortedMap<String, ContextPropagator> byName) {
        this.byName = byName;
    }

    /// Adds one to the bindings of a builder.
    public static void addTo(Map<Class<?>, Object> bindings, ContextPropagator added) {
        bindings.put(Propagators.class, boundIn(bindings).and(added));
    }

    /// Those of a builder, and those of the class path that have other names.
    public static Propagators ofNode(Map<Class<?>, Object> bindings) {
        Propagators bound = boundIn(bindings);
        Propagators all = bound;
        for (ContextPropagator listed : Services.load(ContextPropagator.class)) {
            all = bound.byName.containsKey(listed.name()) ? all : all.and(listed);
        }
        return all;
    }

    private static Propagators boundIn(Map<Class<?>, Object> bindings) {
        return (Propagators) bindings.getOrDefault(Propagators.class, NONE);
    }

    private Propagators and(ContextPropagator added) {
        String name = added.name();
        if (!NAME.matcher(name).matches() || byName.containsKey(name) || byName.size() == CallerContext.COUNT_MAX) {
            throw new IllegalArgumentException("HYP-CALL-023 a node has at most " + CallerContext.COUNT_MAX
                    + " context propagators, each with its own name of 1 to 64 of the characters a-z A-Z 0-9 . _ -; "
                    + added.getClass().getName() + " has the name '" + name + "', beside " + byName.keySet());
        }
        SortedMap<String, ContextPropagator> all = new TreeMap<>(byName);
        all.put(name, added);
        return new Propagators(all);
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /// The values of this thread that go with a call. Hypha's own functions get none.
    public SortedMap<String, String> captureFor(FunctionDescriptor<?, ?> function) {
        if (isEmpty() || FunctionNames.isInternal(function.name())) {
            return Collections.emptySortedMap();
        }
        return OF_KEPT.isBound() && function.declaredOptions().hasKeptValues()
                ? OF_KEPT.get().get()
                : capture();
    }

    /// Lets calls with kept values take other values than those of this thread. A pipeline repeats such calls much
    /// later, when their results are lost.
    public <T> T spawningKept(Supplier<SortedMap<String, String>> values, Supplier<T> spawning) {
        return isEmpty() ? spawning.get() : ScopedValue.where(OF_KEPT, values).call(spawning::get);
    }

    /// Returns a closure that runs with the values of this thread.
    public Runnable keeping(Runnable closure) {
        Runnable outer = closure;
        for (Map.Entry<String, String> each : capture().reversed().entrySet()) {
            Runnable inner = outer;
            outer = () -> named(each.getKey()).<Boolean, RuntimeException>callWith(each.getValue(), () -> {
                inner.run();
                return true;
            });
        }
        return outer;
    }

    private ContextPropagator named(String name) {
        return Objects.requireNonNull(byName.get(name));
    }

    /// The values of this thread, by the names of their propagators.
    public SortedMap<String, String> capture() {
        SortedMap<String, String> values = new TreeMap<>();
        byName.forEach((name, each) -> each.capture().ifPresent(value -> values.put(name, checked(name, value))));
        return values;
    }

    private static String checked(String name, String value) {
        if (value.length() > ContextPropagator.VALUE_LENGTH_MAX) {
            throw new IllegalArgumentException("HYP-CALL-023 the value of the context propagator '" + name + "' has "
                    + value.length() + " characters, and may have " + ContextPropagator.VALUE_LENGTH_MAX
                    + "; let it pass an id, by which the worker finds the rest");
        }
        return value;
    }

    /// The refusal of a call with a value that no propagator takes. Its function could act for another tenant.
    public Optional<Failure> refusalOf(Map<String, String> values, NodeId node) {
        return values.keySet().stream()
                .filter(name -> !byName.containsKey(name))
                .findFirst()
                .map(name -> new Failure.Incompatible(
                        "HYP-CALL-023",
                        "node " + node + " has no context propagator '" + name + "', whose value the call carries;"
                                + " give every node that propagator",
                        false));
    }

    /// Runs a function with values for which there is no refusal. The first name is the outermost.
    public @Nullable Object callWith(
            SortedMap<String, String> values, ScopedValue.CallableOp<@Nullable Object, Throwable> function)
            throws Throwable {
        ScopedValue.CallableOp<@Nullable Object, Throwable> outer = function;
        for (Map.Entry<String, String> each : values.reversed().entrySet()) {
            ScopedValue.CallableOp<@Nullable Object, Throwable> inner = outer;
            outer = () -> named(each.getKey()).<@Nullable Object, Throwable>callWith(each.getValue(), inner);
        }
        return outer.call();
    }
}
