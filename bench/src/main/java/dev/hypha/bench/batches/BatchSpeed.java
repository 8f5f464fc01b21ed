package dev.hypha.bench.batches;

import dev.hypha.bench.batches.BatchLoad.Pass;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Compares batches on two worker processes of one core each with their limit: a pool of two threads with one queue.
/// The pool is in the client's JVM, and its passes alternate with those of the workers.
public final class BatchSpeed {
    private static final int WORKERS = 2;
    private static final int PASSES = Size.of(Integer.getInteger("hypha.bench.passes", 7), 1);
    private static final int WARM_UP_PASSES = Size.of(2000, 1);

    private BatchSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the systems; by default Hypha and all peers
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<BatchSystem> chosen = arguments.length > 0
                ? Stream.of(arguments).map(BatchSpeed::named).toList()
                : systems().toList();
        Cores cores = Cores.choose(WORKERS);
        System.out.println(cores.describe());
        Figures.header("batch", "calls", "system", "pool s", "time / the pool's: median", "worst");
        for (BatchSystem system : chosen) {
            measure(system, cores);
        }
    }

    private static Stream<BatchSystem> systems() {
        return Stream.concat(
                Stream.of(new HyphaBatches()),
                ServiceLoader.load(BatchSystem.class).stream().map(ServiceLoader.Provider::get));
    }

    private static BatchSystem named(String name) {
        return systems()
                .filter(system -> system.name().equals(name))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no system '" + name + "'; a peer needs --peers"));
    }

    private static void measure(BatchSystem system, Cores cores) throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(WORKERS);
        List<String> options = new ArrayList<>(system.jvmOptions());
        options.add("-XX:ActiveProcessorCount=1");
        // What `hypha node` sets on one or two processors; the peers get it too.
        options.addAll(List.of("-XX:Tier4InvocationThreshold=40000", "-XX:Tier4CompileThreshold=100000"));
        List<BenchJvm> workers = new ArrayList<>();
        try {
            for (int i = 0; i < WORKERS; i++) {
                workers.add(BenchJvm.launch(
                        cores.launcher(i), options, Worker.class, system.name(), ports.get(i), ports.getFirst()));
                var _ = workers.getLast().read();
            }
            printRows(system, ports);
        } finally {
            workers.forEach(BenchJvm::close);
        }
    }

    private static void printRows(BatchSystem system, List<Integer> ports) throws IOException, InterruptedException {
        try (BenchJvm client =
                BenchJvm.start(system.jvmOptions(), Client.class, system.name(), ports.getFirst(), ports.getLast())) {
            for (BatchLoad load : BatchLoad.ALL) {
                List<Double> values =
                        client.read().stream().map(Double::valueOf).toList();
                Figures.row(load.name(), load.calls(), system.name(), values.get(0), values.get(1), values.get(2));
            }
        }
    }

    /// A JVM that runs the calls.
    static final class Worker {
        private Worker() {}

        static void main(String[] arguments) {
            BenchJvm.runAndEnd(() -> {
                named(arguments[0]).serve(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
                BenchJvm.answer("ready");
                BenchJvm.awaitEnd();
            });
        }
    }

    /// The JVM that submits the batches.
    static final class Client {
        private Client() {}

        private record Times(double poolSeconds, double medianRatio, double worstRatio) {}

        static void main(String[] arguments) {
            BenchJvm.runAndEnd(() -> {
                BatchSystem system = named(arguments[0]);
                system.connect(
                        Stream.of(arguments).skip(1).map(Integer::valueOf).toList());
                try (ExecutorService pool = Executors.newFixedThreadPool(WORKERS)) {
                    var _ = alternate(new BatchLoad("warm-up", WORKERS, _ -> 1), WARM_UP_PASSES, pool, system);
                    for (BatchLoad load : BatchLoad.ALL) {
                        Times times = alternate(load, PASSES, pool, system);
                        BenchJvm.answer(times.poolSeconds(), times.medianRatio(), times.worstRatio());
                    }
                }
            });
        }

        private static Times alternate(BatchLoad load, int passes, ExecutorService pool, BatchSystem system)
                throws InterruptedException, ExecutionException {
            List<Double> poolSeconds = new ArrayList<>();
            List<Double> ratios = new ArrayList<>();
            for (int pass = 0; pass < passes; pass++) {
                Pass inPool = load.run((seed, units) -> pool.submit(() -> Hashing.hash(seed, units)));
                Pass onWorkers = load.run(system::hash);
                Figures.check("the result of '" + load.name() + "'", inPool.results(), onWorkers.results());
                poolSeconds.add(inPool.seconds());
                ratios.add(onWorkers.seconds() / inPool.seconds());
            }
            return new Times(Figures.median(poolSeconds), Figures.median(ratios), Collections.max(ratios));
        }
    }
}
