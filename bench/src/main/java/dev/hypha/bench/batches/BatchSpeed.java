package dev.hypha.bench.batches;

import dev.hypha.bench.batches.BatchLoad.Pass;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.BenchJvms;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.Release;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import java.io.IOException;
import java.util.ArrayList;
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

    private static final int WARM_UP_PASSES = Size.of(2000, 1);

    private BatchSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the systems; by default Hypha and all peers
    public static void main(String[] arguments) throws Exception {
        List<String> systems = arguments.length > 0
                ? List.of(arguments)
                : systems().map(BatchSystem::name).toList();
        Cores cores = Cores.choose(WORKERS);
        System.out.println(cores.describe());
        try (TempFolder folder = TempFolder.create();
                BenchJvms jvms = new BenchJvms()) {
            List<BenchJvm> clients = new ArrayList<>();
            for (String system : systems) {
                clients.add(start(
                        named(Release.withoutRelease(system)), Release.jvmOptions(system, folder.path()), cores, jvms));
            }
            Runs.describe();
            print(systems, clients);
        }
    }

    private static void print(List<String> systems, List<BenchJvm> clients) throws Exception {
        Figures.header(Stream.concat(
                        Stream.of("batch", "calls", "pool, s"), systems.stream().map(each -> each + " / pool"))
                .toArray(String[]::new));
        for (BatchLoad load : BatchLoad.ALL) {
            Runs<List<Double>> runs = Runs.alternate(clients, client -> client.ask(BatchLoad.ALL.indexOf(load)));
            List<Object> row = new ArrayList<>(List.of(load.name(), load.calls(), runs.median(0, List::getFirst)));
            for (int each = 0; each < systems.size(); each++) {
                row.add(runs.spread(each, seconds -> seconds.getLast() / seconds.getFirst()));
            }
            Figures.row(row.toArray());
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

    /// Returns the client of a system.
    private static BenchJvm start(BatchSystem system, List<String> ofRelease, Cores cores, BenchJvms jvms)
            throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(WORKERS);
        List<String> ofClient =
                Stream.concat(system.jvmOptions().stream(), ofRelease.stream()).toList();
        List<String> options = new ArrayList<>(ofClient);
        options.add("-XX:ActiveProcessorCount=1");
        // What `hypha node` sets on one or two processors; the peers get it too.
        options.addAll(List.of("-XX:Tier4InvocationThreshold=40000", "-XX:Tier4CompileThreshold=100000"));
        for (int i = 0; i < WORKERS; i++) {
            var _ = jvms.whenReady(BenchJvm.launch(
                    cores.launcher(i), options, Worker.class, system.name(), ports.get(i), ports.getFirst()));
        }
        return jvms.whenReady(BenchJvm.start(ofClient, Client.class, system.name(), ports.getFirst(), ports.getLast()));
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

        static void main(String[] arguments) {
            BenchJvm.runAndEnd(() -> {
                BatchSystem system = named(arguments[0]);
                system.connect(
                        Stream.of(arguments).skip(1).map(Integer::valueOf).toList());
                try (ExecutorService pool = Executors.newFixedThreadPool(WORKERS)) {
                    for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
                        var _ = run(new BatchLoad("warm-up", WORKERS, _ -> 1), pool, system);
                    }
                    BenchJvm.serve(load -> run(BatchLoad.ALL.get(load), pool, system));
                }
            });
        }

        /// Returns the seconds in the pool and on the workers.
        private static List<Double> run(BatchLoad load, ExecutorService pool, BatchSystem system)
                throws InterruptedException, ExecutionException {

            Pass inPool = load.run((seed, units) -> pool.submit(() -> Hashing.hash(seed, units)));
            Pass onWorkers = load.run(system::hash);
            Figures.check("the result of '" + load.name() + "'", inPool.results(), onWorkers.results());
            return List.of(inPool.seconds(), onWorkers.seconds());
        }
    }
}
