package seeds;

import module java.base;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.compatibility.QueueInput;
import dev.hypha.local.LocalRuntime;

/// Runs calls on a node whose size is chosen.
final class Queues {
    /// Only a call that the node holds back makes another one wait this long.
    private static final int PATIENCE_SECONDS = 30;

    private static final List<Integer> STARTS = new CopyOnWriteArrayList<>();
    private static volatile List<CountDownLatch> latches;

    private static void await(int latch) throws InterruptedException, TimeoutException {
        if (!latches.get(latch).await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException();
        }
    }

    @DistributedFunction
    static void start(int number) throws Exception {
        STARTS.add(number);
        latches.get(1).countDown();
        await(0);
    }

    @DistributedFunction
    static void meet(boolean withProgram) throws Exception {
        if (!withProgram) {
            latches.getFirst().countDown();
            await(0);
            return;
        }
        // One process: a wrapper such as `timeout` leaves its child running if it is ended just after its start.
        String work = "while ((SECONDS < " + PATIENCE_SECONDS + ")); do :; done; exit 124";
        Process encoder = TaskContext.current().start(new ProcessBuilder("nice", "-n", "19", "bash", "-c", work));
        latches.getFirst().countDown();
        if (latches.getFirst().getCount() == 0) {
            ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        }
        if (encoder.waitFor() == 124) {
            throw new TimeoutException();
        }
    }

    @DistributedFunction
    static void append(int part) throws Exception {
        try {
            Thread.sleep(5);
            if (part > 0) {
                await(part - 1);
            }
            STARTS.add(part);
            Thread.sleep(5);
        } finally {
            latches.get(part).countDown();
        }
    }

    static String run(QueueInput input) throws InterruptedException {
        STARTS.clear();
        boolean byResource = input.bound() == QueueInput.Bound.RESOURCE;
        Placement place = byResource ? Placement.ANY.requiring("licence", 1) : Placement.ANY;
        try (LocalRuntime runtime = LocalRuntime.builder()
                .node("a", node -> {
                    var _ = byResource ? node.resource("licence", input.size()) : node.concurrency(input.size());
                })
                .start()) {
            List<JoinHandle<Void>> handles = new ArrayList<>();
            spawnAll(input, call -> handles.add(runtime.spawn(call.on(place))));
            int failed = 0;
            for (JoinHandle<Void> each : handles) {
                failed += each.outcome() instanceof Outcome.Failed ? 1 : 0;
            }
            return failed + " of " + handles.size() + " failed; the order was " + STARTS;
        }
    }

    private static void spawnAll(QueueInput input, Consumer<Call<Void>> spawn) throws InterruptedException {
        int calls = input.priorities().size();
        switch (input.work()) {
            case PRIORITIES -> {
                latches = List.of(new CountDownLatch(1), new CountDownLatch(1));
                spawn.accept(QueuesCalls.start(-1));
                latches.get(1).await();
                IntStream.range(0, calls).forEach(each -> spawn.accept(QueuesCalls.start(each).priority(input.priorities().get(each))));
                latches.getFirst().countDown();
            }
            case BARRIER, PROGRAMS -> {
                latches = List.of(new CountDownLatch(input.size()));
                IntStream.range(0, input.size()).forEach(_ -> spawn.accept(QueuesCalls.meet(input.work() == QueueInput.Work.PROGRAMS)));
            }
            case ORDERED_PARTS -> {
                latches = Stream.generate(() -> new CountDownLatch(1)).limit(2L * calls).toList();
                IntStream.range(0, 2 * calls).forEach(each -> spawn.accept(QueuesCalls.append(each)));
            }
        }
    }
}
