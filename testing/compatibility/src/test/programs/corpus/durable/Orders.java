package corpus;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.Submitted;
import dev.hypha.local.LocalRuntime;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// Durable calls in SQLite.
public final class Orders {
    private static final AtomicInteger BILLS = new AtomicInteger();

    record Approval(String by, BigDecimal limit, Optional<Instant> until) {}

    private interface Case {
        Object run(Durable durable) throws InterruptedException;
    }

    @DistributedFunction(idempotent = true)
    static long bill(int count) {
        BILLS.incrementAndGet();
        return 100 / count;
    }

    /// Its first attempt fails after the step.
    @DistributedFunction(idempotent = true)
    static long order(int count) throws InterruptedException {
        long cents = Durable.current().step("bill", OrdersCalls.bill(count)).join();
        Durable.current().sleep("pause", Duration.ofMillis(1));
        if (TaskContext.current().attempt() == 1) {
            throw new IllegalStateException("not yet");
        }
        return cents;
    }

    @DistributedFunction(idempotent = true)
    static String approval(long millis) throws InterruptedException {
        return Durable.current()
                .await("approval", Approval.class, Duration.ofMillis(millis))
                .toString();
    }

    private static Object run(Path folder, Case one) throws InterruptedException {
        BILLS.set(0);
        try (LocalRuntime runtime = LocalRuntime.start()) {
            return one.run(Durable.start(runtime, DurableOptions.sqlite(folder.resolve("calls.db")))) + ", bills: "
                    + BILLS;
        }
    }

    public static Object sameId(Path folder) throws InterruptedException {
        return run(
                folder,
                durable -> List.of(
                        durable.submit("bill/ü 1", OrdersCalls.bill(4)).join(),
                        durable.submit("bill/ü 1", OrdersCalls.bill(4)).join(),
                        durable.submit("BILL/ü 1", OrdersCalls.bill(5)).join()));
    }

    public static Object sameIdWithOtherArguments(Path folder) throws InterruptedException {
        return run(
                folder,
                durable -> durable.submit("a", OrdersCalls.bill(4)).join()
                        + durable.submit("a", OrdersCalls.bill(5)).join());
    }

    public static Object stepOfRetriedParent(Path folder) throws InterruptedException {
        return run(
                folder,
                durable -> durable.submit("a", OrdersCalls.order(4).retrying(RetryPolicy.upTo(2)))
                        .join());
    }

    public static Object failedStep(Path folder) throws InterruptedException {
        return run(folder, durable -> durable.submit("a", OrdersCalls.order(0)).join());
    }

    public static Object missingSignal(Path folder) throws InterruptedException {
        return run(
                folder, durable -> durable.submit("a", OrdersCalls.approval(1)).join());
    }

    public static Object untidySignal(Path folder) throws InterruptedException {
        return run(folder, durable -> {
            Submitted<String> call = durable.submit("a", OrdersCalls.approval(600_000));
            durable.signal("a", "approval", Map.of("by", 7, "limit", "1.50", "colour", "red"));
            return call.join();
        });
    }

    public static Object schedulesWhenClocksChange() {
        List<Object> times = new ArrayList<>();
        for (String cron : List.of("30 2 * * *", " 0  9 * * mon-FRI", "*/20 * 1,29 * *")) {
            for (String after : List.of("2026-03-28T12:00:00Z", "2026-10-25T00:30:00Z")) {
                times.add(Cron.of(cron, ZoneId.of("Europe/Berlin")).next(Instant.parse(after)));
            }
        }
        return times;
    }
}
