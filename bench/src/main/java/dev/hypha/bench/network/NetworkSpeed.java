package dev.hypha.bench.network;

import dev.hypha.bench.support.BenchJvms;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.Size;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Compares batches on distant hosts with their ideal time: that in which all processors are busy, and one round trip.
/// Each system gets a network and JVMs of its own for each round trip.
public final class NetworkSpeed {
    private static final String RELAY = "--relay";
    private static final int HOSTS = Size.of(3, 2);
    private static final int PROCESSORS_OF_HOST = Size.of(8, 2);
    private static final int PROCESSORS = HOSTS * PROCESSORS_OF_HOST;

    private static final List<Duration> ROUND_TRIPS =
            Size.isTiny() ? List.of(Duration.ofMillis(80)) : List.of(Duration.ofMillis(1), Duration.ofMillis(80));

    private static final List<Batch> BATCHES = List.of(
            new Batch(PROCESSORS * Size.of(500, 1), 10), new Batch(PROCESSORS * Size.of(5, 2), Size.of(1000, 100)));

    private static final Batch WARM_UP = new Batch(PROCESSORS * Size.of(2000, 1), 1);

    /// All JVMs share one machine, so the workers delay the optimizing compiler, as `hypha node` does on small ones.
    private static final SleepCluster.Settings SETTINGS = new SleepCluster.Settings(
            PROCESSORS_OF_HOST,
            List.of("-XX:Tier4InvocationThreshold=40000", "-XX:Tier4CompileThreshold=100000"),
            List.of());

    private NetworkSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the systems, by default Hypha and all peers; and `--relay` to do without namespaces
    public static void main(String[] arguments) throws Exception {
        List<SleepSystem> systems =
                systems(Stream.of(arguments).filter(each -> !each.equals(RELAY)).toList());
        boolean inNamespaces = !List.of(arguments).contains(RELAY) && Namespaces.arePossible();
        System.out.printf(
                "%d hosts with %d processors each, %s.%n",
                HOSTS,
                PROCESSORS_OF_HOST,
                inNamespaces
                        ? "in network namespaces whose packets are delayed"
                        : "behind relays on loopback; namespaces need root, ip, unshare, nsenter and /dev/net/tun");
        Runs.describe();
        List<String> names = new ArrayList<>(List.of("a call, ms", "round trip, ms", "calls", "ideal, s"));
        systems.forEach(each -> names.add(each.name() + " / ideal"));
        systems.stream().skip(1).forEach(each -> names.add(systems.getFirst().name() + " / " + each.name()));
        Figures.header(names.toArray(String[]::new));
        for (Duration roundTrip : ROUND_TRIPS) {
            measure(systems, roundTrip, inNamespaces);
        }
    }

    private static List<SleepSystem> systems(List<String> names) {
        return names.isEmpty()
                ? Stream.concat(Stream.of(new HyphaSleeps(HyphaSleeps.Style.LOOP)), SleepCluster.peers())
                        .toList()
                : names.stream().map(SleepCluster::named).toList();
    }

    private static void measure(List<SleepSystem> systems, Duration roundTrip, boolean inNamespaces) throws Exception {
        List<Network> networks = new ArrayList<>();
        try (BenchJvms jvms = new BenchJvms()) {
            List<SleepCluster> clusters = new ArrayList<>();
            for (SleepSystem system : systems) {
                networks.add(
                        inNamespaces ? Namespaces.start(HOSTS, roundTrip) : Loopback.behindRelays(HOSTS, roundTrip));
                clusters.add(SleepCluster.start(system, networks.getLast(), SETTINGS, jvms));
                var _ = clusters.getLast().seconds(WARM_UP);
            }
            for (Batch batch : BATCHES) {
                printRow(clusters, batch, roundTrip);
            }
        } finally {
            for (Network each : networks) {
                each.close();
            }
        }
    }

    private static void printRow(List<SleepCluster> clusters, Batch batch, Duration roundTrip) throws Exception {
        double ideal = batch.seconds(PROCESSORS) + roundTrip.toNanos() / 1e9;
        Runs<Double> runs = Runs.alternate(clusters, cluster -> cluster.timesIdeal(batch, ideal));
        List<Object> row = new ArrayList<>(List.of(batch.millis(), roundTrip.toMillis(), batch.calls(), ideal));
        for (int each = 0; each < clusters.size(); each++) {
            row.add(runs.spread(each, ratio -> ratio));
        }
        for (int each = 1; each < clusters.size(); each++) {
            row.add(runs.ratioTo(each, ratio -> ratio));
        }
        Figures.row(row.toArray());
    }
}
