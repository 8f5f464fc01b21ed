package dev.hypha.testkit.soak;

import dev.hypha.DistributedRuntime;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// A cluster that gets one fault in each round, under a load of calls that are audited afterwards.
public final class SoakRounds implements AutoCloseable {
    private final SoakCluster cluster;
    private final long seed;
    private final List<String> victims;
    private final CallAudit audit = new CallAudit();
    private final Map<Round.Fault, Integer> done = new EnumMap<>(Round.Fault.class);

    SoakRounds(SoakCluster cluster, long seed, List<String> victims) {
        this.cluster = cluster;
        this.seed = seed;
        this.victims = victims;
    }

    /// Starts nodes in this JVM. The first worker gets no faults, so that it shows what a node gathers in a long life.
    public static SoakRounds inProcess(int nodes, long seed, ClusterSetup setup) {
        SoakCluster cluster = FaultedCluster.inProcess(nodes, seed, setup);
        return new SoakRounds(cluster, seed, cluster.workers().subList(1, nodes));
    }

    /// The runtime of the load.
    public DistributedRuntime client() {
        return cluster.client();
    }

    /// Says what happens in a round.
    public String describe(int number) {
        return Round.of(seed, number, victims).toString();
    }

    /// Runs a round.
    ///
    /// @return a line for each condition that does not hold
    public List<String> run(int number) throws IOException, InterruptedException {
        Round round = Round.of(seed, number, victims);
        List<String> wrong = new ArrayList<>();
        Load load = Load.start(cluster.client(), cluster.ledger().name(), seed + number);
        try {
            round.run(cluster, TestCluster.CLIENT);
        } catch (AssertionError | IllegalStateException e) {
            wrong.add("the cluster does not recover: " + e.getMessage());
        }
        List<CallAudit.Line> lines = load.stop();
        wrong.addAll(audit.balance(lines, cluster.ledger().take()));
        done.merge(round.fault(), 1, Integer::sum);
        return wrong;
    }

    /// The number of faults of each kind so far.
    public String faults() {
        return done.toString();
    }

    /// The numbers of calls so far, by their outcomes.
    public String calls() {
        return audit.toString();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
