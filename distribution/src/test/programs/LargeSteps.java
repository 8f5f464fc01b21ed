import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.pipeline.*;

/// Runs the steps of one pipeline that the lines of its input name. The workers make their data themselves.
class LargeSteps {
    /// @param sum that of the numbers of the distinct lines
    record Totals(long lines, long distinct, long sum) {
        Totals plus(Totals other) {
            return new Totals(lines + other.lines, distinct + other.distinct, sum + other.sum);
        }
    }

    enum Colour {
        RED,
        GREEN,
        BLUE;

        /// JVMs that start alike draw the same identity hashes, so each process skips another number of them.
        Colour() {
            LongStream.range(0, ProcessHandle.current().pid() % 10_000).forEach(_ -> new Object().hashCode());
            var _ = hashCode();
        }
    }

    record Key(Colour colour, byte[] code) {}

    /// @param identityHash that of one constant in the writer's JVM
    record Entry(Key key, int identityHash) {}

    /// Writes lines of 100 bytes, each with a number. The numbers begin again at `distinct`.
    @DistributedFunction(idempotent = true)
    static Buckets<String> write(int writer, long lines, long distinct, int buckets) {
        System.out.println("writer " + writer + " begins");
        Stream<String> all = LongStream.range(0, lines).mapToObj(index -> {
            if (index == lines - 1) {
                holdIfAsked("writer-" + writer);
            }
            return lineOf((writer * lines + index) % distinct);
        });
        return Buckets.of(all, line -> line, buckets);
    }

    static String lineOf(long number) {
        String noise = HexFormat.of().toHexDigits(number * 0x9E3779B97F4A7C15L);
        return HexFormat.of().toHexDigits(number) + noise.repeat(5) + "....";
    }

    static long numberOf(String line) {
        return HexFormat.fromHexDigitsToLong(line, 0, 16);
    }

    @DistributedFunction(idempotent = true)
    static Totals deduplicate(Bucket<String> bucket) {
        System.out.println("reader " + bucket.number() + " begins");
        Set<String> distinct = new HashSet<>();
        long lines = 0;
        for (Iterator<String> each = bucket.stream().iterator(); each.hasNext(); ) {
            distinct.add(each.next());
            if (++lines == 1) {
                holdIfAsked("reader-" + bucket.number());
            }
        }
        holdIfAsked("end-of-reader-" + bucket.number());
        return new Totals(lines, distinct.size(), distinct.stream().mapToLong(LargeSteps::numberOf).sum());
    }

    /// Takes each line for a distinct one, and so keeps none.
    @DistributedFunction(idempotent = true)
    static Totals stream(Bucket<String> bucket) {
        LongSummaryStatistics numbers = bucket.stream().mapToLong(LargeSteps::numberOf).summaryStatistics();
        return new Totals(numbers.getCount(), numbers.getCount(), numbers.getSum());
    }

    /// If the folder in the property `holds` has such a file, deletes it and waits until the worker is killed.
    static void holdIfAsked(String place) {
        if (new File(System.getProperty("holds"), place).delete()) {
            System.out.println(place + " is held in process " + ProcessHandle.current().pid());
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    @DistributedFunction(idempotent = true)
    static Buckets<Entry> writeKeys(int codes, int worker) {
        // JVMs that start alike draw the same series of identity hashes.
        IntStream.range(0, 100 * worker).forEach(_ -> new Object().hashCode());
        Stream<Entry> entries = Stream.of(Colour.values())
                .flatMap(colour -> IntStream.range(0, codes)
                        .mapToObj(code -> new Key(colour, ByteBuffer.allocate(4).putInt(code).array())))
                .map(key -> new Entry(key, Colour.RED.hashCode()));
        return Buckets.of(entries, Entry::key, 16);
    }

    /// For each key of a bucket, from how many JVMs it has come.
    @DistributedFunction(idempotent = true)
    static List<Integer> jvmsPerKey(Bucket<Entry> bucket) {
        Map<String, Set<Integer>> hashes = bucket.stream()
                .collect(Collectors.groupingBy(
                        entry -> entry.key().colour() + Arrays.toString(entry.key().code()),
                        Collectors.mapping(Entry::identityHash, Collectors.toSet())));
        return hashes.values().stream().map(Set::size).toList();
    }

    @DistributedFunction(idempotent = true)
    static Kept<long[]> keep(int part, int longs) {
        System.out.println("part " + part + " is made");
        return Kept.of(LongStream.range((long) part * longs, (part + 1L) * longs).toArray());
    }

    @DistributedFunction(idempotent = true)
    static long sum(Kept<long[]> part) {
        return LongStream.of(part.get()).sum();
    }

    @DistributedFunction(idempotent = true)
    static byte[] blank(int bytes) {
        return new byte[bytes];
    }

    @DistributedFunction(idempotent = true)
    static List<Long> twice(List<Long> numbers) {
        return numbers.stream().map(number -> 2 * number).toList();
    }

    final Pipeline pipeline;
    List<Bucket<String>> buckets = List.of();
    List<Kept<long[]>> parts = List.of();

    LargeSteps(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime)) {
            LargeSteps steps = new LargeSteps(pipeline);
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                String[] words = line.split(" ");
                int[] numbers = Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray();
                System.out.println(line + " -> " + steps.answer(words[0], numbers));
            }
        }
    }

    Object answer(String step, int[] numbers) throws InterruptedException {
        return switch (step) {
            case "write" -> shuffle(numbers[0], numbers[1], numbers[2], numbers[3]);
            case "deduplicate" -> pipeline.reduce(buckets, LargeStepsCalls::deduplicate, Totals::plus);
            case "stream" -> pipeline.reduce(buckets, LargeStepsCalls::stream, Totals::plus);
            case "keys" -> meetKeys(numbers[0]);
            case "keep" -> keepParts(numbers[0], numbers[1]);
            case "sum" -> pipeline.reduce(parts, LargeStepsCalls::sum, Long::sum);
            case "large" -> handleSlowly(numbers[0], numbers[1]);
            case "twice" -> pipeline.reduceInChunks(below(numbers[0]), LargeStepsCalls::twice, Long::sum);
            default -> throw new IllegalArgumentException("unknown: " + step);
        };
    }

    static Iterable<Long> below(int count) {
        return () -> LongStream.range(0, count).iterator();
    }

    int shuffle(int writers, int lines, int distinct, int readers) throws InterruptedException {
        buckets = pipeline.shuffle(
                below(writers), writer -> LargeStepsCalls.write(writer.intValue(), lines, distinct, readers));
        return buckets.size();
    }

    int keepParts(int count, int longs) throws InterruptedException {
        parts = pipeline.map(below(count), part -> LargeStepsCalls.keep(part.intValue(), longs));
        return parts.size();
    }

    long handleSlowly(int results, int bytes) throws InterruptedException {
        long[] handled = {0};
        pipeline.forEach(Collections.nCopies(results, bytes), LargeStepsCalls::blank, (_, result) -> {
            Thread.sleep(10);
            handled[0] += result.length;
        });
        return handled[0];
    }

    /// Lets each of two workers write the same keys.
    String meetKeys(int codes) throws InterruptedException {
        List<Bucket<Entry>> written = pipeline.shuffle(List.of(1, 2), worker -> LargeStepsCalls.writeKeys(codes, worker)
                .on(Placement.onNode(new NodeId("worker-" + worker))));
        List<List<Integer>> read = pipeline.map(written, LargeStepsCalls::jvmsPerKey);
        return "%d buckets are used, %d keys have met, %d are alone"
                .formatted(
                        read.stream().filter(keys -> !keys.isEmpty()).count(),
                        read.stream().flatMap(List::stream).filter(jvms -> jvms == 2).count(),
                        read.stream().flatMap(List::stream).filter(jvms -> jvms != 2).count());
    }
}
