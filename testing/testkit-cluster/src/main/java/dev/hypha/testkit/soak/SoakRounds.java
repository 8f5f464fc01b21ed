package dev.hypha.testkit.soak;

import dev.hypha.DistributedRuntime;
import dev.hypha.ThrowableData;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.mix.Mix;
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

    private final Map<Round.Fault, Integer> done = new EnumMap<>(Round.Fault.class);

    SoakRounds(SoakCluster cluster, long seed, List<String> victims) {
        this.cluster = cluster;
        this.seed = seed;
        this.victims = victims;
    }

    /// Starts nodes in this JVM. The first worker gets no faults, so that it shows what a node gathers in a long life.
    public static SoakRounds inProcess(int nodes, long seed, ClusterSetup setup) {
        SoakCluster cluster = FaultedCluster.shared(nodes, seed, setup);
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
        Mix mix = cluster.ledger().open(Round.seedOf(seed, number));
        Load load = Load.start(cluster.client(), mix);
        try {
            round.run(cluster, TestCluster.CLIENT);
        } catch (AssertionError | IllegalStateException e) {
            wrong.add("the cluster does not recover: " + e.getMessage());
        } finally {
            wrong.addAll(load.stop());
        }
        wrong.addAll(cluster.ledger().balance(mix, Round.TROUBLES, round.gone(), cluster.leaks()));
        done.merge(round.fault(), 1, Integer::sum);
        return wrong;
    }

    /// Runs a round, and then its [SmallCluster].
    List<String> runBothParts(int number) throws IOException, InterruptedException {
        try {
            List<String> wrong = run(number);
            return wrong.isEmpty() ? SmallCluster.run(Round.seedOf(seed, number), cluster.ledger()) : wrong;
        } catch (AssertionError | RuntimeException e) {
            return List.of("the round has thrown " + ThrowableData.of(e).stackTrace());
        }
    }

    /// The number of faults of each kind so far.
    public String faults() {
        return done.toString();
    }

    /// The numbers of calls so far, by their outcomes.
    public String calls() {
        return cluster.ledger().counts().toString();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
