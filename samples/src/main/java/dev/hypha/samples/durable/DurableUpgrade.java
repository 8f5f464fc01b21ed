package dev.hypha.samples.durable;

import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.samples.workers.NextVersion;
import dev.hypha.samples.workers.Program;
import dev.hypha.samples.workers.WorkerMain;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Deploys the next version of [Sales] in the middle of a hundred orders, cancels some, and checks the [Books].
record DurableUpgrade(Durable durable, Books books, String workerOption) {
    /// Returns what is wrong.
    List<String> run(Workers workers) throws IOException, InterruptedException {
        sell(1, 60);
        boolean inTime = DurableSample.await(
                () -> count(CallState.WAITING) == 60 && count(CallState.QUEUED) + count(CallState.RUNNING) == 0);
        decide(1, 20);
        int next = 20;
        for (WorkerProcess old : List.copyOf(workers.processes())) {
            System.out.println("giving " + old.name() + " the next version, while " + count(CallState.WAITING)
                    + " orders wait ...");
            sell(next + 41, next + 60);
            old.drain();
            decide(next + 1, next + 20);
            var _ = workers.replace(old, Program.of(WorkerMain.class).with(NextVersion.folder()), workerOption);
            next += 20;
        }
        decide(next + 1, OrderDesk.ORDERS);
        inTime &= DurableSample.await(
                () -> IntStream.rangeClosed(1, OrderDesk.ORDERS).allMatch(this::isSettled));
        return inTime
                ? faults()
                : List.of("the orders did not end; a worker said: "
                        + workers.last().said());
    }

    private void sell(int first, int last) {
        IntStream.rangeClosed(first, last)
                .forEach(order -> durable.submit(OrderDesk.idOf(order), SalesCalls.sell(order, books.folder())));
    }

    /// Some customers cancel in time, and some while their parcel is being packed.
    private void decide(int first, int last) {
        for (int order = first; order <= last; order++) {
            if (order % 10 != 0) {
                durable.signal(OrderDesk.idOf(order), "packed", order % 13 != 0);
            }
            if (order % 5 == 0) {
                durable.cancel(OrderDesk.idOf(order));
            }
        }
    }

    private long count(CallState state) {
        return durable.operator().counts().calls().getOrDefault(state, 0L);
    }

    private CallState stateOf(int order) {
        return durable.find(OrderDesk.idOf(order), Void.class)
                .orElseThrow()
                .status()
                .state();
    }

    private boolean isSettled(int order) {
        return stateOf(order).hasEnded()
                && durable.operator().timeline(OrderDesk.idOf(order)).activities().stream()
                        .allMatch(
                                each -> each.ended().isPresent() || each.state().equals("unneeded"));
    }

    private List<String> faults() throws IOException {
        List<String> faults = new ArrayList<>();
        long shipped = 0;
        long labelled = 0;
        for (int order = 1; order <= OrderDesk.ORDERS; order++) {
            long charges = books.count("charge", order);
            long parcels = books.count("ship", order);
            long refunds = books.count("refund", order);
            boolean mustShip = (order % 5 != 0 && order % 13 != 0) || stateOf(order) == CallState.SUCCEEDED;
            if (charges > 1 || charges != parcels + refunds || parcels != (mustShip ? 1 : 0)) {
                faults.add("order %d is %s with %d charges, %d parcels and %d refunds"
                        .formatted(order, stateOf(order), charges, parcels, refunds));
            }
            shipped += parcels;
            labelled += books.count("label", order);
        }
        System.out.printf(
                "%d orders were shipped, %d of them by the next version; %d were cancelled, and %d out of stock%n",
                shipped, labelled, count(CallState.CANCELLED), count(CallState.FAILED));
        return labelled == 0 ? List.of("the next version has shipped nothing") : faults;
    }
}
