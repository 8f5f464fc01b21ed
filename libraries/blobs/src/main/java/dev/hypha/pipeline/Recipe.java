package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.blobs.internal.kept.BucketSources;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.DataFiles;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A call that reads or makes values, in a form in which it can be spawned again much later.
final class Recipe {
    /// The number of its step.
    final long step;

    /// Those of the context propagators when it was first spawned.
    final SortedMap<String, String> propagated;

    /// The values that it has made, by their places in its result.
    final Map<List<?>, Value> outputs = new LinkedHashMap<>();

    /// What its arguments name. The references of other pipelines are only passed on.
    private final Map<String, Source> sources = new LinkedHashMap<>();

    private final Set<String> foreign = new HashSet<>();
    private final CallTitle title;
    private final Call<Object> call;
    private boolean readsBuckets;

    /// Copies the arguments, because the program may change them, and because it alone decides how long its references
    /// live.
    ///
    /// @param finding gives the source with a name
    Recipe(
            long step,
            Task.Position position,
            Call<Object> given,
            ValueCodec codec,
            SortedMap<String, String> propagated,
            Function<String, Optional<Source>> finding) {
        this.step = step;
        this.propagated = propagated;
        title = new CallTitle(given, position);
        Object arguments = copyOfArguments(given, codec);
        if (given.function().declaredOptions().hasKeptArguments()) {
            arguments = References.replace(arguments, reference -> note(reference, finding));
        }
        call = given.withArguments(arguments);
    }

    @SuppressWarnings("unchecked") // the call was made with this function's own argument record
    private static Object copyOfArguments(Call<?> call, ValueCodec codec) {
        FunctionDescriptor<Object, ?> function = (FunctionDescriptor<Object, ?>) call.function();
        if (function.traits().argumentsImmutable()) {
            return call.arguments();
        }
        return DataFiles.replace(file -> file, () -> {
            WireWriter out = new WireWriter(codec, ByteBuffer.allocate(0));
            function.writeArguments(call.arguments(), out);
            return function.readArguments(new WireReader(codec, out.buffer().flip()));
        });
    }

    private Object note(Object reference, Function<String, Optional<Source>> finding) {
        readsBuckets |= reference instanceof Bucket;
        String name = References.nameOf(reference);
        @Nullable Source source = finding.apply(name).orElse(null);
        if (source == null) {
            foreign.add(name);
            return reference;
        }
        sources.put(name, source);
        return References.withKey(reference, source instanceof Shuffle ? BucketSources.keyOfName(name) : source.key());
    }

    /// The call, with the present places of its inputs.
    Call<Object> call() {
        return sources.isEmpty()
                ? call
                : call.withArguments(References.replace(call.arguments(), reference -> {
                    @Nullable Source source = sources.get(References.nameOf(reference));
                    return source == null ? reference : References.withKey(reference, source.key());
                }));
    }

    Collection<Source> sources() {
        return sources.values();
    }

    Optional<Source> source(String name) {
        return Optional.ofNullable(sources.get(name));
    }

    Stream<Value> inputs() {
        return sources.values().stream().flatMap(each -> each.values().stream());
    }

    /// Changes whenever buckets that it reads have come out differently.
    long versionOfInputs() {
        return inputs().mapToLong(each -> each.version).sum();
    }

    boolean readsBuckets() {
        return readsBuckets;
    }

    boolean isForeign(String name) {
        return foreign.contains(name);
    }

    boolean hasForeignInputs() {
        return !foreign.isEmpty();
    }

    /// Whether its result can name an object, as far as the signature shows.
    boolean makesObjects() {
        String signature = call.function().signature();
        return call.function().declaredOptions().hasKeptResult()
                && !signature.substring(signature.lastIndexOf(')')).contains(Buckets.class.getName());
    }

    CallTitle title() {
        return title;
    }
}
