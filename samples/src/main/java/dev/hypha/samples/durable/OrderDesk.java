package dev.hypha.samples.durable;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.samples.workers.QuietLog;
import dev.hypha.samples.workers.WorkerMain;
import java.nio.file.Path;

/// The process that submits the orders. After a restart it submits all again, because a known id changes nothing.
final class OrderDesk {
    static final int ORDERS = 100;

    private OrderDesk() {}

    static String idOf(int order) {
        return "order/" + order;
    }

    /// Runs the desk.
    ///
    /// @param arguments the file of the store, and the journal
    public static void main(String[] arguments) throws InterruptedException {
        WorkerMain.endWithParent();
        QuietLog.errors();
        try (DistributedRuntime runtime = LocalRuntime.start()) {
            Durable durable = Durable.start(
                    runtime, DurableOptions.sqlite(Path.of(arguments[0])).concurrency(0));
            for (int order = 1; order <= ORDERS; order++) {
                durable.submit(idOf(order), OrdersCalls.fulfil(order, arguments[1]));
                Thread.sleep(50);
            }
        }
    }
}
