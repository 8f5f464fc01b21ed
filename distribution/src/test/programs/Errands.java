import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.pipeline.Kept;
import dev.hypha.pipeline.Pipeline;

/// Does what the lines of its input say, on workers that come and go. It is compiled with the sample Thumbnails.
class Errands {
    /// On a worker: ends the calls of [#hold].
    static final CountDownLatch RELEASED = new CountDownLatch(1);

    @DistributedFunction
    static String worker() {
        return TaskContext.current().node().name();
    }

    @DistributedFunction
    static String edition() {
        return "first edition";
    }

    @DistributedFunction
    static String relay(String worker) throws InterruptedException {
        Call<String> call = ErrandsCalls.worker().on(Placement.onNode(new NodeId(worker)));
        return TaskContext.current().runtime().spawn(call).join();
    }

    /// Whether all of many nested calls, which may run anywhere, have run on this worker.
    @DistributedFunction
    static boolean childrenStay() {
        String own = worker();
        try (JoinScope<String> scope = TaskContext.current().runtime().scope()) {
            boolean stay = true;
            for (Outcome<String> child : scope.each(IntStream.range(0, 20).boxed().toList(), _ -> ErrandsCalls.worker())) {
                stay &= child.orThrow().equals(own);
            }
            return stay;
        }
    }

    @DistributedFunction
    static int checksum(Shared<MemorySegment> value) {
        return Arrays.hashCode(value.get().toArray(ValueLayout.JAVA_BYTE));
    }

    @DistributedFunction
    static long startChild() throws IOException {
        return new ProcessBuilder("sleep", "600").start().pid();
    }

    @DistributedFunction
    static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    @DistributedFunction
    static long heapMegabytes() {
        return Runtime.getRuntime().maxMemory() >> 20;
    }

    @DistributedFunction
    static String variable(String name) {
        return String.valueOf(System.getenv(name));
    }

    @DistributedFunction(idempotent = true)
    static int hold() throws InterruptedException {
        System.out.println("a call is held");
        RELEASED.await();
        return 0;
    }

    @DistributedFunction
    static int holdOnce() throws InterruptedException {
        return hold();
    }

    @DistributedFunction
    static void release() {
        RELEASED.countDown();
    }

    @DistributedFunction(idempotent = true)
    static int echoSlowly(int number) throws InterruptedException {
        Thread.sleep(200);
        return number;
    }

    /// Differs if it is made again.
    @DistributedFunction(idempotent = true)
    static Kept<String> keepToken() {
        return Kept.of(UUID.randomUUID().toString());
    }

    final DistributedRuntime runtime;
    final Pipeline pipeline;
    Kept<String> token;
    JoinHandle<Integer> held;
    FutureTask<String> batch;

    Errands(DistributedRuntime runtime, Pipeline pipeline) {
        this.runtime = runtime;
        this.pipeline = pipeline;
    }

    public static void main(String[] arguments) throws Exception {
        try (DistributedRuntime runtime = DistributedRuntime.open();
                Pipeline pipeline = Pipeline.on(runtime).showProgress(false)) {
            Errands errands = new Errands(runtime, pipeline);
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                System.out.println(line + " -> " + errands.answer(line.split(" ")));
            }
        }
    }

    Object answer(String[] words) throws Exception {
        return switch (words[0]) {
            case "await" -> awaitWorkers(Integer.parseInt(words[1]));
            case "anywhere" -> runtime.spawn(ErrandsCalls.worker()).join();
            case "on" -> runtime.spawn(ErrandsCalls.worker().on(Placement.onNode(new NodeId(words[1])))).join();
            case "edition" -> everywhere(ErrandsCalls.edition());
            case "relay" -> everywhere(ErrandsCalls.relay(words[1]));
            case "children-stay" -> everywhere(ErrandsCalls.childrenStay());
            case "child" -> everywhere(ErrandsCalls.startChild());
            case "processors" -> everywhere(ErrandsCalls.processors());
            case "heap" -> Collections.max(everywhere(ErrandsCalls.heapMegabytes()));
            case "variable" -> everywhere(ErrandsCalls.variable(words[1]));
            case "selecting" -> everywhere(ErrandsCalls.worker().on(Placement.selecting(words[1])));
            case "requiring" -> everywhere(ErrandsCalls.worker().on(Placement.ANY.requiring(words[1], 1)));
            case "thumbnails" -> thumbnails(new File(words[1]).listFiles(), Path.of(words[2]));
            case "plain-loop" -> plainLoop(new File(words[1]).listFiles(), Path.of(words[2]));
            case "share" -> share(Integer.parseInt(words[1]));
            case "keep" -> keepOn(new NodeId(words[1]));
            case "kept" -> pipeline.get(token);
            case "hold-once" -> held = runtime.spawn(ErrandsCalls.holdOnce());
            case "begin-batch" -> beginBatch();
            case "release" -> {
                everywhere(ErrandsCalls.release());
                yield held.outcome();
            }
            case "end-batch" -> batch.get();
            default -> throw new IllegalArgumentException("unknown: " + words[0]);
        };
    }

    List<NodeId> awaitWorkers(int count) throws InterruptedException {
        while (true) {
            List<NodeId> workers = runtime.nodes().stream()
                    .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                    .map(NodeInfo::id)
                    .toList();
            if (workers.size() >= count) {
                return workers;
            }
            Thread.sleep(20);
        }
    }

    <R> List<R> everywhere(Call<R> call) throws InterruptedException {
        List<R> results = new ArrayList<>();
        for (JoinHandle<R> each : runtime.spawnEverywhere(call)) {
            results.add(each.join());
        }
        return results;
    }

    int thumbnails(File[] photos, Path out) throws IOException, InterruptedException {
        Files.createDirectories(out);
        pipeline.forEach(
                List.of(photos), Thumbnails::callFor, (photo, jpeg) -> Files.write(out.resolve(photo.getName()), jpeg));
        return photos.length;
    }

    String keepOn(NodeId worker) throws InterruptedException {
        token = pipeline.map(List.of(worker), it -> ErrandsCalls.keepToken().on(Placement.onNode(it))).getFirst();
        return pipeline.get(token);
    }

    int plainLoop(File[] photos, Path out) throws IOException {
        Files.createDirectories(out);
        for (File photo : photos) {
            Files.write(out.resolve(photo.getName()), Thumbnails.shrink(DataFile.of(photo.toPath()), 256));
        }
        return photos.length;
    }

    /// Shares bytes that cannot be compressed, and tells for each worker whether it has read the same.
    List<Boolean> share(int size) throws Exception {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        try (Share<MemorySegment> value = Sharing.of(runtime).file(Files.write(Path.of("value.bin"), bytes))) {
            return everywhere(ErrandsCalls.checksum(value.ref())).stream()
                    .map(checksum -> checksum == Arrays.hashCode(bytes))
                    .toList();
        }
    }

    /// One held call, and short ones until it has ended. All have retries.
    String beginBatch() {
        held = runtime.spawn(ErrandsCalls.hold().retrying(RetryPolicy.upTo(5)));
        batch = new FutureTask<>(() -> {
            Iterable<Integer> numbers = () -> Stream.iterate(0, _ -> !held.isDone(), it -> it + 1).iterator();
            try (JoinScope<Integer> scope = runtime.scope(4)) {
                for (var each : scope.eachInput(numbers, it -> ErrandsCalls.echoSlowly(it).retrying(RetryPolicy.upTo(5)))) {
                    if (!each.outcome().equals(new Outcome.Success<>(each.input()))) {
                        return each.toString();
                    }
                }
                return "all " + scope.counts().succeeded() + " have succeeded";
            }
        });
        Thread.startVirtualThread(batch);
        return "begun";
    }
}
