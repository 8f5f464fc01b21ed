package dev.hypha.pipeline;

import dev.hypha.TaskContext;
import dev.hypha.blobs.internal.kept.BucketReader;
import dev.hypha.blobs.internal.kept.BucketSources;
import dev.hypha.blobs.internal.kept.BucketWriter;
import dev.hypha.blobs.internal.kept.Location;
import dev.hypha.blobs.internal.kept.ObjectSizes;
import dev.hypha.blobs.internal.kept.PipelineService;
import dev.hypha.blobs.internal.kept.ValueHasher;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.OutcomeCheck;
import dev.hypha.spi.ValueCodec;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// The values that one run of a function makes and reads. When it ends, those in its result stay on the worker. Thread
/// safe.
final class FunctionValues implements OutcomeCheck {
    private static final int BUCKETS_MAX = 10_000;
    private static final Map<TaskContext, FunctionValues> RUNNING = new ConcurrentHashMap<>();

    private final TaskContext task;
    private final NodeBridge node;
    private final ValueCodec codec;
    private final Queue<String> made = new ConcurrentLinkedQueue<>();

    /// The objects that it has read, weakly, as together they may be larger than the heap.
    private final Map<String, WeakReference<Object>> read = new ConcurrentHashMap<>();

    /// In a test cluster, each says whether an object that was read is unchanged.
    private final Queue<BooleanSupplier> checks = new ConcurrentLinkedQueue<>();

    private volatile @Nullable MissingInput missing;

    private FunctionValues(TaskContext task) {
        this.task = task;
        node = NodeBridge.of(task.runtime());
        codec = node.calls().values();
        if (!node.calls().checkOutcome(this)) {
            throw new CancellationException("the function has returned, so its threads can use no further values");
        }
    }

    static FunctionValues current() {
        if (!TaskContext.isBound()) {
            throw new IllegalStateException("HYP-PIPE-005 no distributed function runs on this thread; use a Kept or"
                    + " a bucket in a function before it starts other threads. The program reads a Kept with"
                    + " pipeline.get(kept)");
        }
        return RUNNING.computeIfAbsent(TaskContext.current(), FunctionValues::new);
    }

    private PipelineService service() {
        return PipelineService.of(node);
    }

    /// Returns the key of its reference.
    @SuppressWarnings("ReferenceEquality") // two values must not be one object
    String keep(Object value, Location.Kind kind) {
        Objects.requireNonNull(value, "HYP-PIPE-005 a Kept cannot be null; keep an Optional");
        if (read.values().stream().anyMatch(each -> each.get() == value) && codec.copy(value) != value) {
            throw new IllegalArgumentException(
                    "HYP-PIPE-005 this " + value.getClass().getSimpleName() + " is the value"
                            + " of another Kept, which a repeated call must find unchanged; change a copy and keep that, or"
                            + " return the first Kept itself");
        }
        String id = Location.newId();
        long bytes = ObjectSizes.estimate(value);
        service().store().add(id, value, bytes, codec);
        return made(id, bytes, kind, 0, 0);
    }

    /// Returns the key of their reference.
    <T> String write(Stream<? extends T> elements, int count, ToIntBiFunction<BucketWriter, T> choosing) {
        if (count < 1 || count > BUCKETS_MAX) {
            throw new IllegalArgumentException("there are 1 to " + BUCKETS_MAX + " buckets, was " + count);
        }
        try (elements;
                BucketWriter writer =
                        new BucketWriter(service().store(), codec, count, task.cancellation()::throwIfRequested)) {
            elements.forEachOrdered(element -> {
                int bucket = choosing.applyAsInt(writer, element);
                if (bucket < 0 || bucket >= count) {
                    throw new IllegalArgumentException(
                            "the number of a bucket must be from 0 to " + (count - 1) + ", was " + bucket);
                }
                writer.add(bucket, element);
            });
            String id = Location.newId();
            BucketWriter.Written file = writer.finish(id);
            return made(id, file.bytes(), Location.Kind.BUCKETS, count, file.checksum());
        }
    }

    private String made(String id, long bytes, Location.Kind kind, int buckets, long checksum) {
        made.add(id);
        return new Location(
                        id, id, List.of(task.node()), bytes, service().store().grace(), kind, buckets, checksum)
                .key();
    }

    Object read(Location value) {
        @Nullable WeakReference<Object> before = read.get(value.id());
        @Nullable Object known = before == null ? null : before.get();
        if (known != null) {
            return known;
        }
        try {
            Object object = service().read(value, codec);
            read.put(value.id(), new WeakReference<>(object));
            if (node.checksValues()) {
                long hash = ValueHasher.ofValues(codec).hash(object);
                checks.add(() -> ValueHasher.ofValues(codec).hash(object) == hash);
            }
            return object;
        } catch (MissingInput e) {
            missing = e;
            throw e;
        }
    }

    Stream<?> stream(BucketSources sources, int bucket) {
        BucketReader reader = new BucketReader(service(), codec, sources, bucket, e -> missing = e);
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(reader, Spliterator.ORDERED), false);
    }

    @Override
    public void check(@Nullable Object result) {
        RUNNING.remove(task);
        if (node.calls().isCutOff()) {
            throw new MissingInput("HYP-PIPE-001 node " + task.node() + " ends, and its values with it");
        }
        try {
            if (missing != null) {
                throw missing;
            } else if (!checks.stream().allMatch(BooleanSupplier::getAsBoolean)) {
                throw new IllegalStateException("HYP-PIPE-005 the value of a Kept has changed while this function read"
                        + " it. All calls share that object; change a copy");
            }
            if (!made.isEmpty()) {
                settle(result);
            }
        } catch (RuntimeException | Error e) {
            made.forEach(id -> service().store().drop(id));
            throw e;
        }
    }

    private void settle(@Nullable Object result) {
        Set<String> returned =
                References.in(result).values().stream().map(References::nameOf).collect(Collectors.toSet());
        for (String id : made) {
            if (returned.contains(id)) {
                service().store().settle(id);
            } else {
                service().store().drop(id);
            }
        }
    }
}
