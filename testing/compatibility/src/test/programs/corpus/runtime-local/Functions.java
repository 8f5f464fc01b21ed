package corpus;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.local.LocalRuntime;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// Values and outcomes of calls.
public final class Functions {
    private static final LocalRuntime RUNTIME = LocalRuntime.builder().nodes(2).start();
    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();
    private static final AtomicInteger FAILURES = new AtomicInteger();

    enum Size {
        SMALL,
        LARGE
    }

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Cash(BigDecimal amount) implements Payment {}

    record Order(String note, double weight, Size size, List<Payment> paid, Map<String, Long> counts, Instant at) {}

    @DistributedFunction
    static Order same(Order order) {
        return order;
    }

    @DistributedFunction
    static int clear(int[] numbers) {
        Arrays.fill(numbers, 0);
        return numbers.length;
    }

    @DistributedFunction(idempotent = true)
    static int succeedAt(int attempt) {
        if (TaskContext.current().attempt() < attempt) {
            FAILURES.incrementAndGet();
            throw new IllegalStateException("not yet");
        }
        return TaskContext.current().attempt();
    }

    @DistributedFunction(idempotent = true)
    static int parent() throws InterruptedException {
        Call<Integer> child = FunctionsCalls.succeedAt(9).retrying(RetryPolicy.upTo(2));
        return TaskContext.current().runtime().spawn(child).join();
    }

    @DistributedFunction
    static long fibonacci(int n) throws InterruptedException {
        DistributedRuntime runtime = TaskContext.current().runtime();
        return n < 2
                ? n
                : runtime.spawn(FunctionsCalls.fibonacci(n - 1)).join()
                        + runtime.spawn(FunctionsCalls.fibonacci(n - 2)).join();
    }

    @DistributedFunction
    static void hang() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @DistributedFunction
    static String user() {
        return String.valueOf(USER.get());
    }

    /// The outcomes here and on another node.
    private static <R> List<String> everywhere(Call<R> call) throws InterruptedException {
        List<String> outcomes = new ArrayList<>();
        for (JoinHandle<R> each : RUNTIME.spawnEverywhere(call)) {
            outcomes.add(text(each));
        }
        return outcomes.stream().sorted().distinct().toList();
    }

    private static String text(JoinHandle<?> handle) throws InterruptedException {
        return handle.outcome() instanceof Outcome.Failed<?> failed
                ? failed.failure().getClass().getSimpleName()
                : String.valueOf(handle.join());
    }

    public static Object usualValues() throws InterruptedException {
        List<Payment> paid = List.of(new Card("17"), new Cash(new BigDecimal("1.50")));
        return everywhere(
                FunctionsCalls.same(new Order("Grüße", 1.5, Size.LARGE, paid, Map.of("a", 5L), Instant.EPOCH)));
    }

    public static Object extremeValues() throws InterruptedException {
        Map<String, Long> counts = Map.of("", Long.MIN_VALUE);
        return everywhere(FunctionsCalls.same(new Order("\0", -0.0, Size.SMALL, List.of(), counts, Instant.MAX)));
    }

    public static Object halfAnEmoji() throws InterruptedException {
        return everywhere(FunctionsCalls.same(new Order("\uD83D", 0, null, null, null, null)));
    }

    public static Object nulls() throws InterruptedException {
        List<Payment> paid = Arrays.asList(null, new Card(null));
        return everywhere(FunctionsCalls.same(new Order(null, Double.NaN, null, paid, null, null)));
    }

    public static Object changedArgument() throws InterruptedException {
        int[] numbers = {1, 2};
        return everywhere(FunctionsCalls.clear(numbers)) + " " + Arrays.toString(numbers);
    }

    public static Object children() throws InterruptedException {
        return everywhere(FunctionsCalls.fibonacci(10));
    }

    public static Object retries() throws InterruptedException {
        return List.of(
                text(RUNTIME.spawn(FunctionsCalls.succeedAt(2))),
                text(RUNTIME.spawn(FunctionsCalls.succeedAt(2).retrying(RetryPolicy.upTo(2)))));
    }

    public static Object nestedRetries() throws InterruptedException {
        FAILURES.set(0);
        return text(RUNTIME.spawn(FunctionsCalls.parent().retrying(RetryPolicy.upTo(2)))) + " after " + FAILURES;
    }

    public static Object deadline() throws InterruptedException {
        return everywhere(FunctionsCalls.hang().within(Duration.ofMillis(50)));
    }

    public static Object cancel() throws InterruptedException {
        JoinHandle<?> handle = RUNTIME.spawn(FunctionsCalls.hang());
        handle.cancel();
        return text(handle);
    }

    public static Object threadLocal() throws InterruptedException {
        try (LocalRuntime alone = LocalRuntime.start()) {
            USER.set("ann");
            return text(alone.spawn(FunctionsCalls.user()));
        }
    }
}
