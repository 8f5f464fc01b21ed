package dev.hypha.pipeline;

import dev.hypha.blobs.internal.kept.Location;
import dev.hypha.core.internal.bridge.Heap;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The values of one pipeline, and the calls that have made them. It ends those that nothing needs any more. Used by
/// the thread of the running step.
final class Lineage {
    /// So much may be new before a collection shows which references the program has dropped.
    private static final long UNCOLLECTED_BYTES_MAX = 32 << 20;

    private static final int UNCOLLECTED_VALUES_MAX = 1000;

    private final Holders holders;

    /// What the program may have references to.
    private final Map<String, Source> named = new HashMap<>();

    /// The unfinished calls of each step that runs. One step may run within the handler of another.
    private final Deque<Set<Recipe>> running = new ArrayDeque<>();

    /// Those of the last collection.
    private long bytesBefore;

    private int valuesBefore;

    Lineage(Holders holders) {
        this.holders = holders;
    }

    /// Empty if it is of another pipeline.
    ///
    /// @throws IllegalStateException if it was released
    Optional<Source> find(String name) {
        @Nullable Source source = named.get(name);
        if (source != null && source.isReleased) {
            throw new IllegalStateException("HYP-PIPE-005 a result of "
                    + source.values().getFirst().title + " was released, and is used again; release it later");
        }
        return Optional.ofNullable(source);
    }

    /// Takes over the values in the first result of a call.
    void adopt(Recipe recipe, @Nullable Object result) {
        Map<String, Value> made = new HashMap<>();
        References.in(result).forEach((place, reference) -> {
            String name = References.nameOf(reference);
            if (recipe.source(name).isPresent()) {
                handOut(recipe.source(name).get(), reference);
            } else if (!recipe.isForeign(name) && !(reference instanceof Bucket)) {
                Value value = made.computeIfAbsent(name, _ -> new Value(References.locationOf(reference), recipe));
                recipe.outputs.put(place, value);
                holders.add(value);
                handOut(value, reference);
            }
        });
    }

    private void handOut(Source source, Object reference) {
        named.put(source.name, source);
        source.handOut(reference);
    }

    /// Puts the values in a later result in the place of those that are not stored.
    ///
    /// @throws PipelineException if they cannot take it
    void adoptAgain(Recipe recipe, @Nullable Object result) {
        Map<List<?>, Object> made = References.in(result);
        Set<String> unused = made.values().stream()
                .filter(each -> !(each instanceof Bucket))
                .map(References::nameOf)
                .filter(name -> recipe.source(name).isEmpty() && !recipe.isForeign(name))
                .collect(Collectors.toCollection(HashSet::new));
        try {
            recipe.outputs.forEach((place, value) -> {
                if (!value.isStored && value.recipe != null) {
                    @Nullable Object reference = made.get(place);
                    if (reference == null || !unused.contains(References.nameOf(reference))) {
                        throw new PipelineException("HYP-PIPE-003 " + value.title + " has run again for a lost value,"
                                + " and its result no longer has that value; let the function return equal results");
                    }
                    replace(value, References.locationOf(reference));
                    unused.remove(value.location.id());
                }
            });
        } finally {
            unused.forEach(holders::drop);
        }
    }

    private void replace(Value value, Location again) {
        if (again.checksum() != value.location.checksum() || again.buckets() != value.location.buckets()) {
            if (value.wasRead || again.buckets() != value.location.buckets()) {
                throw new PipelineException("HYP-PIPE-003 the buckets of " + value.title + " were lost with "
                        + value.location.holders().getFirst() + ", and the function has now made other ones, which do"
                        + " not fit the results so far. Let it make the same elements and keys in each run, as with a"
                        + " seed from its input");
            }
            value.version++;
        }
        holders.drop(value);
        value.location = again.as(value.name, again.holders());
        value.foundAt(again.holders());
        holders.add(value);
    }

    /// Makes the references to the buckets of several calls.
    <T> List<Bucket<T>> shuffle(List<? extends Buckets<T>> parts) {
        List<Value> files = parts.stream().map(this::valueOf).toList();
        int count = files.getFirst().location.buckets();
        for (Value each : files) {
            if (each.location.buckets() != count) {
                throw new IllegalArgumentException("HYP-PIPE-005 " + files.getFirst().title + " has made " + count
                        + " buckets, and " + each.title + " " + each.location.buckets()
                        + "; give all calls of a shuffle the same count");
            }
        }
        Shuffle shuffle = new Shuffle(files);
        String key = shuffle.key();
        List<Bucket<T>> buckets = IntStream.range(0, count)
                .mapToObj(number -> new Bucket<T>(number, key))
                .toList();
        buckets.forEach(each -> handOut(shuffle, each));
        return buckets;
    }

    private Value valueOf(Buckets<?> part) {
        return (Value) find(References.nameOf(part))
                .orElseThrow(() -> new IllegalArgumentException("HYP-PIPE-005 these Buckets are no result of this"
                        + " pipeline; make and shuffle them in the same one"));
    }

    /// Records that the program will not use some references again.
    void release(Object references) {
        Set<Object> all = Collections.newSetFromMap(new IdentityHashMap<>());
        all.addAll(References.in(references).values());
        all.stream()
                .map(References::nameOf)
                .distinct()
                .flatMap(name -> Stream.ofNullable(named.get(name)))
                .forEach(each -> each.release(all));
    }

    /// Keeps the inputs of some calls, until [#stepEnded].
    ///
    /// @param open changes as calls begin and end
    void stepBegins(Set<Recipe> open) {
        running.push(open);
    }

    void stepEnded() {
        running.pop();
    }

    /// Drops the values that the program cannot use any more.
    void sweep() {
        if (isWorthCollecting()) {
            System.gc(); // the program's own heap may never need it, however full the workers are
            dropUnneeded();
            bytesBefore = bytes();
            valuesBefore = holders.values().size();
        } else {
            dropUnneeded();
        }
    }

    private long bytes() {
        return holders.values().stream()
                .mapToLong(each -> each.location.bytes())
                .sum();
    }

    /// The values of a single step were just made for the program to use.
    private boolean isWorthCollecting() {
        return (bytes() > bytesBefore * 3 / 2 + UNCOLLECTED_BYTES_MAX
                        || holders.values().size() > valuesBefore * 3 / 2 + UNCOLLECTED_VALUES_MAX)
                && holders.values().stream().map(each -> each.step).distinct().count() > 1
                && Heap.isQuickToCollect();
    }

    /// A value without a recipe stays while the recipe of a needed one leads to it.
    void dropUnneeded() {
        named.values().removeIf(each -> !each.isReferenced());
        List<Source> roots = Stream.concat(
                        named.values().stream().filter(each -> !each.isReleased),
                        running.stream().flatMap(Set::stream).flatMap(each -> each.sources().stream()))
                .distinct()
                .toList();
        Set<Value> unneeded = new HashSet<>(holders.values());
        roots.forEach(root -> root.values().forEach(unneeded::remove));
        if (unneeded.stream().anyMatch(each -> each.recipe == null)) {
            unneeded.removeAll(originsOf(roots));
        }
        unneeded.forEach(holders::drop);
        var _ = holders.flush();
    }

    /// The values without a recipe from which some could be made again.
    private static Set<Value> originsOf(List<Source> roots) {
        Set<Value> origins = new HashSet<>();
        Set<Source> seen = new HashSet<>(roots);
        Queue<Source> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            for (Value each : open.remove().values()) {
                if (each.recipe == null) {
                    origins.add(each);
                } else {
                    each.recipe.sources().stream().filter(seen::add).forEach(open::add);
                }
            }
        }
        return origins;
    }
}
