package dev.hypha.samples.durable;

import dev.hypha.DistributedRuntime;
import dev.hypha.Outcome;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.Submitted;
import dev.hypha.local.LocalRuntime;
import dev.hypha.samples.workers.Folders;
import dev.hypha.samples.workers.Program;
import dev.hypha.samples.workers.WorkerMain;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Kills two workers and the submitter in the middle of a hundred [Orders], starts them again, and checks the result.
/// This process only reads the store.
public final class DurableSample {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Path folder;
    private final Path store;
    private final Path journal;
    private final Durable durable;

    private DurableSample(Path folder, DistributedRuntime runtime) throws IOException {
        this.folder = folder;
        this.store = folder.resolve("orders.db");
        this.journal = Files.createFile(folder.resolve("journal"));
        this.durable = Durable.start(runtime, DurableOptions.sqlite(store).concurrency(0));
    }

    /// Runs the sample, and exits with 1 if an order is wrong.
    ///
    /// @param arguments `--upgrade` for [DurableUpgrade]
    public static void main(String[] arguments) throws IOException, InterruptedException {
        boolean upgrade = List.of(arguments).equals(List.of("--upgrade"));
        if (arguments.length > 0 && !upgrade) {
            System.out.println("Usage: hypha sample durable [--upgrade]");
            System.out.println(
                    "  --upgrade   deploy changed code and cancel some orders, instead of killing all processes");
            System.exit(arguments[0].matches("-h|--help") ? 0 : 2);
        }
        Path folder = Files.createTempDirectory("hypha-durable");
        List<String> faults;
        try (DistributedRuntime runtime = LocalRuntime.start()) {
            DurableSample sample = new DurableSample(folder, runtime);
            faults = upgrade ? sample.upgrade() : sample.run();
        } finally {
            Folders.delete(folder);
        }
        faults.forEach(fault -> System.out.println("WRONG: " + fault));
        if (!faults.isEmpty()) {
            System.exit(1);
        }
        System.out.println("each of " + OrderDesk.ORDERS
                + (upgrade
                        ? " orders is either charged and shipped once, or refunded"
                        : " orders has exactly one outcome, and no finished step ran again"));
    }

    private List<String> run() throws IOException, InterruptedException {
        System.out.println("Starting two workers and a submitter ...");
        try (Workers workers = startWorkers()) {
            Process desk = startDesk();
            boolean hasBegun = await(() -> calls(CallState.SUCCEEDED).size() >= OrderDesk.ORDERS / 5);
            desk.destroyForcibly();
            for (WorkerProcess each : workers.processes()) {
                each.killAndWait();
            }
            desk.waitFor();
            if (!hasBegun) {
                return List.of("the orders did not begin; a worker said: "
                        + workers.last().said());
            }
        }
        Map<String, Long> finished = finishedSteps();
        System.out.printf(
                "all three are killed: %d orders are stored, %d are done, and %d steps have finished%n",
                calls().size(), calls(CallState.SUCCEEDED).size(), finished.size());

        System.out.println("Starting them again ...");
        try (Workers _ = startWorkers()) {
            Process desk = startDesk();
            await(() -> calls(CallState.SUCCEEDED, CallState.FAILED).size() >= OrderDesk.ORDERS);
            desk.destroyForcibly().waitFor();
        }
        return faults(finished);
    }

    private List<String> upgrade() throws IOException, InterruptedException {
        System.out.println("Starting two workers ...");
        try (Workers workers = startWorkers()) {
            return new DurableUpgrade(durable, new Books(folder.resolve("books").toString()), workerOption())
                    .run(workers);
        }
    }

    private String workerOption() throws IOException {
        return "--config="
                + Files.write(folder.resolve("node.properties"), List.of("durable.path=" + store, "durable.lease=5s"));
    }

    private Workers startWorkers() throws IOException, InterruptedException {
        String option = workerOption();
        Workers workers = Workers.of(WorkerMain.class, "durable");
        workers.add(option);
        workers.add(option);
        workers.awaitReady();
        return workers;
    }

    private Process startDesk() throws IOException {
        return new ProcessBuilder(Program.of(OrderDesk.class).command(store.toString(), journal.toString()))
                .inheritIO()
                .start();
    }

    static boolean await(BooleanSupplier condition) throws InterruptedException {
        for (long begun = System.nanoTime(); System.nanoTime() - begun < PATIENCE.toNanos(); Thread.sleep(100)) {
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private List<CallStatus> calls(CallState... states) {
        return durable.operator().list(CallQuery.ALL.in(states).first(1_000)).calls();
    }

    /// The steps that have succeeded, such as `charge 17`, and how often each has run.
    private Map<String, Long> finishedSteps() throws IOException {
        List<String> lines = Files.readAllLines(journal);
        Map<String, Long> runs = new TreeMap<>();
        for (int order = 1; order <= OrderDesk.ORDERS; order++) {
            for (DurableOperator.Step step : durable.operator()
                    .describe(OrderDesk.idOf(order))
                    .map(DurableOperator.Details::steps)
                    .orElse(List.of())) {
                if (step.status().state() == CallState.SUCCEEDED) {
                    String name = step.name() + " " + order;
                    runs.put(name, runsOf(name, lines));
                }
            }
        }
        return runs;
    }

    private static long runsOf(String step, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(step + " ")).count();
    }

    private List<String> faults(Map<String, Long> finishedBeforeTheKill) throws IOException, InterruptedException {
        List<String> lines = Files.readAllLines(journal);
        List<String> faults = new ArrayList<>();
        finishedBeforeTheKill.forEach((step, runs) -> {
            if (runsOf(step, lines) != runs) {
                faults.add("the finished step '" + step + "' ran again");
            }
        });
        if (calls().size() != OrderDesk.ORDERS) {
            faults.add("the store has " + calls().size() + " orders");
        }
        for (int order = 1; order <= OrderDesk.ORDERS; order++) {
            Optional<Submitted<Orders.Parcel>> call = durable.find(OrderDesk.idOf(order), Orders.Parcel.class);
            Optional<Outcome<Orders.Parcel>> outcome =
                    call.isEmpty() ? Optional.empty() : call.get().outcome(Duration.ZERO);
            if (!(outcome.orElse(null) instanceof Outcome.Success<Orders.Parcel>(Orders.Parcel parcel))) {
                faults.add("order " + order + " has no parcel: " + call.map(Submitted::status));
            } else if (!lines.contains("charge " + order + " " + parcel.receipt())
                    || Collections.frequency(lines, "ship " + order + " " + parcel.receipt())
                            != runsOf("ship " + order, lines)) {
                faults.add("order " + order + " was shipped with another receipt than its parcel has");
            }
        }
        System.out.println((lines.size() - 2 * OrderDesk.ORDERS) + " steps were cut off by the kill, and ran again");
        return faults;
    }
}
