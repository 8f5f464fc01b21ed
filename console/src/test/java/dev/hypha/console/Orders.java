package dev.hypha.console;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.TaskLog;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/// The functions that the tests submit.
final class Orders {
    static final AtomicInteger COUNTED = new AtomicInteger();
    static final AtomicReference<String> WITHOUT_PAPER = new AtomicReference<>("");

    sealed interface Way permits Post, Bike {}

    record Post(int zone) implements Way {}

    record Bike() implements Way {}

    enum Size {
        SMALL,
        LARGE
    }

    record Order(
            String item,
            long number,
            BigDecimal price,
            Size size,
            List<Way> ways,
            Optional<Instant> due,
            Duration within) {}

    private Orders() {}

    @DistributedFunction(name = "echo")
    static Order echo(Order order) {
        return order;
    }

    @DistributedFunction(name = "add")
    static int add(int a, int b) {
        return a + b;
    }

    @DistributedFunction(name = "count")
    static int count() {
        return COUNTED.incrementAndGet();
    }

    @DistributedFunction(name = "text")
    static String text(int length) {
        return "x".repeat(length);
    }

    @DistributedFunction(name = "hang")
    static void hang() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @DistributedFunction(name = "fail", idempotent = true)
    static void fail(int lines) {
        IntStream.rangeClosed(1, lines).forEach(line -> TaskLog.append("INFO", () -> "line " + line));
        throw new IllegalStateException("out of stock");
    }

    /// Five calls succeed, two fail, one is cancelled, three run, and four find no slot.
    @DistributedFunction(name = "fanOut")
    static void fanOut(String narrowNode) throws InterruptedException {
        DistributedRuntime runtime = TaskContext.current().runtime();
        for (int i = 0; i < 5; i++) {
            runtime.spawn(OrdersCalls.add(i, 1)).join();
        }
        for (int i = 0; i < 2; i++) {
            var _ = runtime.spawn(OrdersCalls.fail(0).retrying(RetryPolicy.upTo(2)))
                    .outcome();
        }
        JoinHandle<Void> cancelled = runtime.spawn(OrdersCalls.hang());
        cancelled.cancel();
        var _ = cancelled.outcome();
        IntStream.range(0, 7)
                .mapToObj(_ -> runtime.spawn(OrdersCalls.hang().on(Placement.onNode(new NodeId(narrowNode)))))
                .toList()
                .getFirst()
                .join();
    }

    @DistributedFunction(name = "print", idempotent = true)
    static void print() {
        if (TaskContext.current().node().name().equals(WITHOUT_PAPER.get())) {
            throw new IllegalStateException("no paper");
        }
    }

    @DistributedFunction(name = "chatter")
    static void chatter() {
        TaskLog.append("INFO", () -> "a line");
    }

    @DistributedFunction(name = "longReport")
    static void longReport() throws InterruptedException {
        TaskLog.append("INFO", () -> "begins");
        TaskContext.current().runtime().spawn(OrdersCalls.chatter()).join();
    }

    @DistributedFunction(name = "salaries")
    static int salaries() {
        return 1;
    }

    @DistributedFunction(name = "report")
    static int report() throws InterruptedException {
        return TaskContext.current().runtime().spawn(OrdersCalls.salaries()).join();
    }

    /// Fails in its first attempts.
    @DistributedFunction(name = "convert", idempotent = true)
    static int convert(int failures) {
        if (TaskContext.current().attempt() <= failures) {
            throw new IllegalStateException("cannot read the file");
        }
        return failures;
    }

    /// Spawns the calls of [#files], and waits for them.
    @DistributedFunction(name = "convertAll")
    static void convertAll(String folder) throws InterruptedException {
        for (Call<Integer> each : files(folder)) {
            var _ = TaskContext.current().runtime().spawn(each).outcome();
        }
    }

    /// One file always fails. Ten others fail once, and then succeed.
    static List<Call<Integer>> files(String folder) {
        return IntStream.rangeClosed(0, 10)
                .mapToObj(i -> OrdersCalls.convert(i == 0 ? Integer.MAX_VALUE : 1)
                        .named(folder + (i == 0 ? "/broken" : "/good-" + i))
                        .retrying(new RetryPolicy(3, Duration.ZERO, Duration.ZERO)))
                .toList();
    }

    @DistributedFunction(name = "hangOn")
    static void hangOn(String node) throws InterruptedException {
        Call<Void> frame = OrdersCalls.hang().named("frame").on(Placement.onNode(new NodeId(node)));
        var _ = TaskContext.current().runtime().spawn(frame).outcome();
    }

    @DistributedFunction(name = "mail")
    static void mail(boolean isServerDown) {
        if (isServerDown) {
            throw new IllegalStateException("the mail server is down");
        }
    }
}
