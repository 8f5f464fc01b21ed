package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.reach.Hashes;
import dev.hypha.core.internal.reach.Reach;
import dev.hypha.core.internal.reach.Variation;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The fingerprint of one function. It follows what the program changes between calls. Thread safe.
final class FunctionWatch {
    /// These are for Hypha itself, which gives the same results with any value.
    private static final Pattern OF_HYPHA =
            Pattern.compile("property hypha\\..*|variable HYPHA_.*|setting reconnect-grace");

    private final FunctionDescriptor<?, ?> function;
    private final Surroundings surroundings;
    private final Purpose purpose;
    private final Map<Set<String>, Reach> reaches;

    /// The static fields that only the program changes.
    private final List<Field> watched = new ArrayList<>();

    private Set<String> properties = Set.of();
    private List<@Nullable Object> lastState = List.of();
    private Fingerprint last = Fingerprint.of(Map.of());
    private Variation variation = Variation.POSSIBLE;
    private boolean readsData;
    private boolean readsStatics;
    private boolean startsPrograms;

    /// What the fingerprint is for.
    ///
    /// @param counts chooses its parts by their names
    /// @param unexaminable gets the cause if there is none, so that a random one stands for it
    record Purpose(Reach.Extent extent, Predicate<String> counts, Consumer<Throwable> unexaminable) {}

    /// @param reaches the code that was read for this function, by the classes of the objects that it was given
    FunctionWatch(
            FunctionDescriptor<?, ?> function,
            Surroundings surroundings,
            Purpose purpose,
            Map<Set<String>, Reach> reaches) {
        this.function = function;
        this.surroundings = surroundings;
        this.purpose = purpose;
        this.reaches = reaches;
    }

    synchronized Fingerprint fingerprint() {
        if (!state().equals(lastState)) {
            try {
                last = Fingerprint.of(parts()).only(purpose.counts());
            } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
                purpose.unexaminable().accept(e);
                watched.clear();
                last = Fingerprint.of(Map.of(
                        "code that cannot be examined",
                        ThreadLocalRandom.current().nextLong()));
            }
            lastState = state();
        }
        return last;
    }

    /// Known after [#fingerprint].
    synchronized Variation variation() {
        return variation;
    }

    /// Known after [#fingerprint].
    synchronized Tools tools() {
        return new Tools(startsPrograms, surroundings.runsInThisJvm());
    }

    /// Whether the code itself shows how two runs could differ. Known after [#fingerprint].
    synchronized boolean mayDiffer() {
        return variation != Variation.NONE || readsData;
    }

    /// Whether it reads static fields that other code sets. Known after [#fingerprint].
    synchronized boolean readsStatics() {
        return readsStatics;
    }

    /// What is cheap enough to compare for each call.
    private List<@Nullable Object> state() {
        List<@Nullable Object> state = new ArrayList<>(
                List.of(ZoneId.systemDefault(), Locale.getDefault(), Locale.getDefault(Locale.Category.FORMAT)));
        properties.forEach(name -> state.add(System.getProperty(name)));
        watched.forEach(field -> state.add(HeldValues.read(field, null)));
        return state;
    }

    private Map<String, Long> parts() throws ReflectiveOperationException {
        Set<String> objects = new TreeSet<>();
        if (purpose.extent() == Reach.Extent.ALL) {
            surroundings.setups().forEach(type -> objects.add(Reach.nameOf(type)));
        }
        while (true) {
            Reach reach = reaches.computeIfAbsent(Set.copyOf(objects), _ -> read(objects));
            Map<String, Long> parts = new HashMap<>(reach.parts());
            // The code of the objects in fields may read further fields.
            if (!objects.addAll(addHeldValues(reach, parts))) {
                addConditions(reach, parts);
                properties = reach.properties();
                variation = reach.variation();
                readsData = reach.readsData();
                readsStatics = !reach.fields().isEmpty();
                startsPrograms = reach.startsPrograms();
                return parts;
            }
        }
    }

    private Reach read(Set<String> objects) {
        try {
            return Reach.of(function.getClass(), purpose.extent(), objects, surroundings.companions());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return the classes of the objects that were met
    private Set<String> addHeldValues(Reach reach, Map<String, Long> parts) throws ReflectiveOperationException {
        HeldValues held = new HeldValues(type -> reach.ownTypes().contains(Reach.nameOf(type)));

        watched.clear();
        Map<String, Boolean> fields = surroundings.runsInThisJvm() ? reach.fields() : Map.of();
        for (Map.Entry<String, Boolean> each : fields.entrySet()) {
            String name = each.getKey();
            int dot = name.lastIndexOf('.');
            Field field = Class.forName(
                            name.substring(0, dot), false, function.getClass().getClassLoader())
                    .getDeclaredField(name.substring(dot + 1));
            field.setAccessible(true);
            parts.put("static field " + name, Hashes.of(name + held.hashOfAll(HeldValues.read(field, null))));
            if (!each.getValue()) {
                watched.add(field);
            }
        }
        surroundings.bindings().forEach((type, object) -> {
            if (reach.ownTypes().contains(Reach.nameOf(type))) {
                parts.put("object bound for " + type.getName(), held.hashOfImmutable(object));
            }
        });
        return held.classes();
    }

    private void addConditions(Reach reach, Map<String, Long> parts) {
        BiConsumer<String, @Nullable String> add = (name, value) -> {
            if (value != null && !OF_HYPHA.matcher(name).matches()) {
                parts.merge(name, Hashes.of(parts.get(name) + name + "=" + value), Long::sum);
            }
        };
        add.accept("time zone", ZoneId.systemDefault().normalized().getId());
        add.accept(
                "locale",
                Locale.getDefault().toLanguageTag() + " "
                        + Locale.getDefault(Locale.Category.FORMAT).toLanguageTag());
        add.accept("charset", Charset.defaultCharset().name());
        reach.properties().forEach(name -> add.accept("property " + name, System.getProperty(name)));
        reach.variables()
                .forEach(name -> add.accept(
                        "variable " + name,
                        Launcher.current().map(it -> it.sendsVariable(name)).orElse(true)
                                ? System.getenv(name)
                                : null));
        surroundings.settings().forEach((name, value) -> add.accept("setting " + name, value));
        // On top of the values here, because it also counts whether the workers get a value.
        Launcher.current().ifPresent(launcher -> launcher.conditions().forEach(add));
    }
}
