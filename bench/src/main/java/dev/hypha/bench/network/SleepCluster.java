package dev.hypha.bench.network;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.BenchJvms;
import dev.hypha.bench.support.Figures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The JVMs of one system: a worker on each host of a network, and a caller.
record SleepCluster(List<BenchJvm> workers, BenchJvm caller) {
    /// How the JVMs start.
    ///
    /// @param processors of each worker
    record Settings(int processors, List<String> workerOptions, List<String> callerOptions) {}

    static Stream<SleepSystem> peers() {
        return ServiceLoader.load(SleepSystem.class).stream().map(ServiceLoader.Provider::get);
    }

    static SleepSystem named(String name) {
        return Stream.concat(Stream.of(HyphaSleeps.Style.values()).map(HyphaSleeps::new), peers())
                .filter(system -> system.name().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no system '" + name + "'; choose hypha, hypha:scope, or hazelcast with --peers"));
    }

    /// Returns when the caller reaches all workers.
    ///
    /// @param jvms ends them
    static SleepCluster start(SleepSystem system, Network network, Settings settings, BenchJvms jvms)
            throws IOException, InterruptedException {
        List<String> hosts = network.hosts().stream().map(Host::asArgument).toList();
        List<BenchJvm> workers = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            workers.add(jvms.whenReady(BenchJvm.launch(
                    network.onHost(i),
                    options(system, settings.workerOptions),
                    Worker.class,
                    system.name(),
                    hosts.get(i),
                    hosts.getFirst(),
                    settings.processors)));
        }
        BenchJvm caller = jvms.whenReady(BenchJvm.launch(
                network.atCaller(),
                options(system, settings.callerOptions),
                Caller.class,
                Stream.concat(Stream.of(system.name()), hosts.stream()).toArray()));
        return new SleepCluster(workers, caller);
    }

    private static List<String> options(SleepSystem system, List<String> further) {
        return Stream.concat(system.jvmOptions().stream(), further.stream()).toList();
    }

    /// Runs a batch, and returns the time from its first call to its last result.
    double seconds(Batch batch) throws IOException, InterruptedException {
        caller.write(batch.calls() + " " + batch.millis());
        return Double.parseDouble(caller.read().getFirst());
    }

    /// The same divided by the ideal time. Fails below 1, as the hosts then lack their limit or their distance.
    double timesIdeal(Batch batch, double idealSeconds) throws IOException, InterruptedException {
        double seconds = seconds(batch);
        if (seconds < idealSeconds) {
            throw new IllegalStateException(
                    batch + " took " + seconds + " s, less than the ideal " + idealSeconds + " s");
        }
        return seconds / idealSeconds;
    }

    /// A JVM that runs the calls.
    static final class Worker {
        private Worker() {}

        static void main(String[] arguments) {
            BenchJvm.runAndEnd(() -> {
                named(arguments[0])
                        .serve(Host.parse(arguments[1]), Host.parse(arguments[2]), Integer.parseInt(arguments[3]));
                BenchJvm.answer("ready");
                BenchJvm.awaitEnd();
            });
        }
    }

    /// The JVM that submits the batches.
    static final class Caller {
        private Caller() {}

        static void main(String[] arguments) {
            BenchJvm.runAndEnd(() -> {
                SleepSystem system = named(arguments[0]);
                system.connect(Stream.of(arguments).skip(1).map(Host::parse).toList());
                BenchJvm.answer("ready");
                for (@Nullable String line = IO.readln(); line != null; line = IO.readln()) {
                    String[] words = line.split(" ", -1);
                    int calls = Integer.parseInt(words[0]);
                    int millis = Integer.parseInt(words[1]);
                    long sum = calls * (calls - 1L) / 2;
                    BenchJvm.answer(Figures.seconds(
                            () -> Figures.check("the sum of the results", sum, system.run(calls, millis))));
                }
            });
        }
    }
}
