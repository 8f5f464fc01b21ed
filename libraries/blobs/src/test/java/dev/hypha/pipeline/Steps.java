package dev.hypha.pipeline;

import dev.hypha.DataFile;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The functions of the tests' jobs. All nodes are in one JVM, so a test sees each run, and can act within it.
final class Steps {
    /// Gets the name of each function that runs, on its thread.
    interface Watcher {
        void runs(String function, NodeId node) throws InterruptedException;
    }

    private static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();
    private static volatile Watcher watcher = (_, _) -> {};

    enum Colour {
        RED,
        GREEN
    }

    @SuppressWarnings("ArrayRecordComponent") // which a key may have
    record Tag(Colour colour, byte[] code) {}

    record Halves(Kept<long[]> even, Map<String, Kept<long[]>> others, int size) {}

    private Steps() {}

    static void reset() {
        RUNS.clear();
        watch((_, _) -> {});
    }

    static void watch(Watcher next) {
        watcher = next;
    }

    static int runs(String function) {
        return RUNS.getOrDefault(function, new AtomicInteger()).get();
    }

    static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private static void running(String function) throws InterruptedException {
        RUNS.computeIfAbsent(function, _ -> new AtomicInteger()).incrementAndGet();
        if (TaskContext.isBound()) {
            watcher.runs(function, TaskContext.current().node());
        }
    }

    // ---- without values

    @DistributedFunction(idempotent = true)
    static long square(int number) throws InterruptedException {
        running("square");
        running("square " + number);
        if (number < 0) {
            throw new IllegalArgumentException("no negative numbers");
        }
        return (long) number * number;
    }

    @DistributedFunction(idempotent = true)
    static List<Long> squares(List<Integer> numbers) throws InterruptedException {
        running("squares");
        return numbers.stream()
                .filter(each -> each >= 0)
                .map(each -> (long) each * each)
                .toList();
    }

    @DistributedFunction
    static void mail(int number) {}

    @DistributedFunction(idempotent = true)
    static DataFile shout(DataFile file) throws IOException {
        Path loud = TaskContext.current().folder().resolve(file.name());
        return DataFile.of(Files.writeString(loud, Files.readString(file.path()) + "!"));
    }

    // ---- kept objects

    static long[] numbersOf(int part, int size) {
        return new SplittableRandom(part).longs(size, 0, 1000).toArray();
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> load(int part, int size) throws InterruptedException {
        running("load");
        return Kept.of(numbersOf(part, size));
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> draw(int size) throws InterruptedException {
        running("draw");
        return Kept.twice(ThreadLocalRandom.current().longs(size, 0, 1000).toArray());
    }

    @DistributedFunction(idempotent = true)
    static Kept<String> read(DataFile file) throws IOException {
        return Kept.of(Files.readString(file.path()));
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> shift(Kept<long[]> numbers, long[] by) throws InterruptedException {
        running("shift");
        return Kept.of(LongStream.of(numbers.get()).map(each -> each + by[0]).toArray());
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> join(Kept<long[]> first, Kept<long[]> second) throws InterruptedException {
        running("join");
        return Kept.of(joined(first.get(), second.get()));
    }

    static long[] joined(long[] first, long[] second) {
        return IntStream.range(0, first.length)
                .mapToLong(i -> first[i] * 3 + (second.length == 0 ? 0 : second[i % second.length]))
                .toArray();
    }

    @DistributedFunction(idempotent = true)
    static Halves halve(Kept<long[]> numbers) throws InterruptedException {
        running("halve");
        long[] all = numbers.get();
        Map<String, Kept<long[]>> others = new LinkedHashMap<>();
        List<String> names = runs("halve") % 2 == 0 ? List.of("odd", "none") : List.of("none", "odd");
        names.forEach(name -> others.put(name, Kept.of(name.equals("odd") ? withRest(all, 1) : new long[0])));
        var _ = Kept.of(all.clone()); // which the result does not have
        return new Halves(Kept.of(withRest(all, 0)), others, all.length);
    }

    static long[] withRest(long[] numbers, int rest) {
        return LongStream.of(numbers).filter(each -> each % 2 == rest).toArray();
    }

    @DistributedFunction(idempotent = true)
    static Optional<Kept<long[]>> passOn(List<Kept<long[]>> some) {
        return some.stream().findFirst();
    }

    @DistributedFunction(idempotent = true)
    static long sumOfOdd(Map<String, Kept<long[]>> parts) {
        return LongStream.of(Objects.requireNonNull(parts.get("odd")).get()).sum();
    }

    @DistributedFunction(idempotent = true)
    static long sum(Kept<long[]> numbers) throws InterruptedException {
        running("sum");
        return LongStream.of(numbers.get()).sum();
    }

    @DistributedFunction(idempotent = true)
    static double sumOfRoots(Kept<long[]> numbers) throws InterruptedException {
        running("sumOfRoots");
        return LongStream.of(numbers.get()).mapToDouble(Math::sqrt).sum();
    }

    @DistributedFunction(idempotent = true)
    static long sumOrZero(Kept<long[]> numbers) throws InterruptedException {
        running("sumOrZero");
        try {
            return LongStream.of(numbers.get()).sum();
        } catch (RuntimeException e) {
            return 0;
        }
    }

    @DistributedFunction(idempotent = true)
    static String where(Kept<long[]> numbers) throws InterruptedException {
        running("where");
        var _ = numbers.get();
        return TaskContext.current().node().name();
    }

    @DistributedFunction(idempotent = true)
    static void spoil(Kept<long[]> numbers) {
        numbers.get()[0]++;
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> keepAgain(Kept<long[]> numbers) {
        return Kept.of(numbers.get());
    }

    @DistributedFunction(idempotent = true)
    static long sumOfShifts(Kept<long[]> numbers, int shifts) throws InterruptedException {
        running("sumOfShifts");
        try (Pipeline pipeline = Pipeline.on(TaskContext.current().runtime())) {
            return pipeline.reduce(
                    pipeline.map(upTo(shifts), by -> StepsCalls.shift(numbers, new long[] {by})),
                    StepsCalls::sum,
                    Long::sum);
        }
    }

    // ---- buckets

    static Stream<String> linesOf(int part, int count) {
        return new SplittableRandom(part).ints(count, 0, 2 * count).mapToObj(each -> "line " + each);
    }

    @DistributedFunction(idempotent = true)
    static Buckets<String> split(int part, int lines, int buckets) throws InterruptedException {
        running("split");
        return Buckets.of(linesOf(part, lines), line -> line, buckets);
    }

    @DistributedFunction(idempotent = true)
    static Buckets<String> splitAtRandom(int part, int lines, int buckets) throws InterruptedException {
        running("split");
        return Buckets.numbered(
                linesOf(part, lines), _ -> ThreadLocalRandom.current().nextInt(buckets), buckets);
    }

    @DistributedFunction(idempotent = true)
    static List<String> lines(Bucket<String> bucket) throws InterruptedException {
        running("lines");
        List<String> lines = bucket.stream().toList();
        running("end of lines");
        return lines;
    }

    @DistributedFunction(idempotent = true)
    static long distinct(Bucket<String> bucket) throws InterruptedException {
        running("distinct");
        return bucket.stream().parallel().distinct().count();
    }

    @DistributedFunction(idempotent = true)
    static Buckets<Long> byRemainder(Kept<long[]> numbers, int buckets) throws InterruptedException {
        running("byRemainder");
        return Buckets.numbered(LongStream.of(numbers.get()).boxed(), each -> Math.floorMod(each, buckets), buckets);
    }

    @DistributedFunction(idempotent = true)
    static Buckets<Long> byRange(Kept<long[]> numbers, int width) {
        return Buckets.numbered(LongStream.of(numbers.get()).boxed(), each -> (int) (each / width), 4);
    }

    @DistributedFunction(idempotent = true)
    static List<Long> sorted(Bucket<Long> bucket) {
        return bucket.stream().sorted().toList();
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> collect(Bucket<Long> bucket) throws InterruptedException {
        running("collect");
        return Kept.of(bucket.stream().mapToLong(Long::longValue).toArray());
    }

    @DistributedFunction(idempotent = true)
    static Buckets<Long> rotate(Bucket<Long> bucket, int buckets) throws InterruptedException {
        running("rotate");
        return Buckets.numbered(bucket.stream().map(each -> each + 1), each -> Math.floorMod(each, buckets), buckets);
    }

    /// Fills one array again and again, as a reader of files may.
    @DistributedFunction(idempotent = true)
    static Buckets<Tag> tags(int count) {
        byte[] code = new byte[1];
        Stream<Tag> tags = IntStream.range(0, count).mapToObj(each -> {
            code[0] = (byte) (each % 15);
            return new Tag(Colour.values()[each % 2], code);
        });
        return Buckets.of(tags, tag -> tag, 7);
    }

    @DistributedFunction(idempotent = true)
    static long distinctTags(Bucket<Tag> tags) {
        return tags.stream()
                .map(tag -> tag.colour + " " + tag.code[0])
                .distinct()
                .count();
    }
}
