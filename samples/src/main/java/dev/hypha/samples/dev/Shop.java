package dev.hypha.samples.dev;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Progress;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The functions of an imagined shop. They mostly wait, so they leave the processors free, and they have two faults to
/// find in the console: some cards are declined, and some orders hang in the warehouse.
final class Shop {
    private static final Logger LOG = LoggerFactory.getLogger(Shop.class);

    /// By which factor this worker's payments are slower than usual.
    private static volatile int slowdown = 1;

    private Shop() {}

    /// Makes [#charge] slower on the worker that runs this, or as fast as usual with 1.
    @DistributedFunction(idempotent = true)
    static void slowDown(int factor) {
        slowdown = factor;
    }

    /// Names a call, and lets another worker repeat it if its own is killed.
    static <R> Call<R> forOrder(int order, Call<R> call) {
        return call.named("order-" + order).retrying(RetryPolicy.upTo(3).except(CallFailedException.class));
    }

    /// Charges an order and ships it.
    @DistributedFunction(idempotent = true)
    static String checkout(int order) throws InterruptedException {
        DistributedRuntime runtime = TaskContext.current().runtime();
        long cents = runtime.spawn(forOrder(order, ShopCalls.charge(order))).join();
        LOG.info("order {} is paid with {} cents", order, cents);
        return runtime.spawn(forOrder(order, ShopCalls.ship(order))).join();
    }

    /// Fails at the first attempt for every fiftieth order.
    @DistributedFunction(idempotent = true)
    static long charge(int order) throws InterruptedException {
        LOG.info("charging the card of order {}", order);
        Thread.sleep(slowdown * (100L + Math.floorMod(order * 37, 200)));
        if (order % 50 == 7 && TaskContext.current().attempt() == 1) {
            throw new IllegalStateException("the card of order " + order + " was declined");
        }
        return 999L + Math.floorMod(order * 731, 9_000);
    }

    /// Reserves the goods of an order, and returns the number of its parcel.
    @DistributedFunction(idempotent = true)
    static String ship(int order) throws InterruptedException {
        TaskContext.current()
                .runtime()
                .spawn(forOrder(order, ShopCalls.reserve(order)))
                .join();
        return "parcel-" + order;
    }

    /// Hangs for ten minutes for every thousandth order.
    @DistributedFunction(idempotent = true)
    static void reserve(int order) throws InterruptedException {
        LOG.info("asking the warehouse for order {}", order);
        waitForWarehouse(
                order % 1_000 == 1 ? Duration.ofMinutes(10) : Duration.ofMillis(200 + Math.floorMod(order * 53, 400)));
    }

    private static void waitForWarehouse(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    /// Counts one shelf a second, and reports its progress.
    @DistributedFunction(idempotent = true)
    static int inventory(int shelves) throws InterruptedException {
        for (int shelf = 0; shelf < shelves; shelf++) {
            TaskContext.current().report(new Progress(shelf, shelves, "shelves"));
            Thread.sleep(Duration.ofSeconds(1));
        }
        return shelves;
    }
}
