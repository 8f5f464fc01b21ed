package dev.hypha.bench.peers;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import example.bench.TextsCalls;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Measures 10,000 calls that read one value of 50 MB on three nodes, from its storing to the last result, against
/// Hazelcast's executor with a near-cached map. All nodes are in this JVM, and use TCP.
public final class SharedSpeed {
    private static final int CALLS = 10_000;
    private static final int OUTSTANDING = 64;
    private static final int ROUNDS = 5;

    private SharedSpeed() {}

    private static final class Length implements Callable<String>, HazelcastInstanceAware, Serializable {
        private static final long serialVersionUID = 1;

        private final int round;
        private final int index;
        private transient @Nullable HazelcastInstance member;

        Length(int round, int index) {
            this.round = round;
            this.index = index;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance instance) {
            member = instance;
        }

        @Override
        public String call() {
            List<String> texts = Objects.requireNonNull(member)
                    .<Integer, List<String>>getMap("texts")
                    .get(round);
            return Integer.toString(Objects.requireNonNull(texts).get(index).length());
        }
    }

    /// Measures and prints.
    ///
    /// @param args none
    public static void main(String[] args) throws Exception {
        List<Integer> ports = Ports.free(3);
        HazelcastInstance member = ports.stream()
                .map(port -> member(port, ports.getFirst()))
                .toList()
                .getFirst();
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        // With the short times of tests, a node of this busy JVM would be declared dead.
        try (TestCluster cluster = TestCluster.start(
                3, ClusterTransport.TCP, 1, (_, node) -> node.membership(MembershipOptions.DEFAULT))) {
            for (int turn = 0; turn < ROUNDS; turn++) {
                int round = turn;
                List<String> texts = IntStream.range(0, 50_000)
                        .mapToObj(i -> "%0999d%d".formatted(i, round))
                        .collect(Collectors.toCollection(ArrayList::new));
                ours.add(Figures.seconds(() -> {
                    try (Share<List<String>> shared =
                            Sharing.of(cluster.client()).put(texts)) {
                        callAll(i -> cluster.client()
                                .spawn(TextsCalls.lengthAt(shared.ref(), i))
                                .asStage()
                                .toCompletableFuture());
                    }
                }));
                theirs.add(Figures.seconds(() -> {
                    member.getMap("texts").set(round, texts);
                    callAll(i -> member.getExecutorService("calls").submit(new Length(round, i)));
                    member.getMap("texts").delete(round);
                }));
            }
        } finally {
            Hazelcast.shutdownAll();
        }
        Figures.header("10,000 calls share 50 MB", "Hypha, s", "Hazelcast, s", "ratio");
        Figures.row("first round", ours.getFirst(), theirs.getFirst(), ours.getFirst() / theirs.getFirst());
        Figures.row(
                "median", Figures.median(ours), Figures.median(theirs), Figures.median(ours) / Figures.median(theirs));
    }

    private static HazelcastInstance member(int port, int seed) {
        Config config = HazelcastCalls.config(port, seed);
        config.getMapConfig("texts")
                .setNearCacheConfig(new NearCacheConfig()
                        .setInMemoryFormat(InMemoryFormat.OBJECT)
                        .setCacheLocalEntries(true));
        return Hazelcast.newHazelcastInstance(config);
    }

    private static void callAll(IntFunction<Future<String>> call) throws Exception {
        Queue<Future<String>> open = new ArrayDeque<>();
        for (int i = 0; i < CALLS || !open.isEmpty(); i++) {
            if (i < CALLS) {
                open.add(call.apply(i));
            }
            if (i >= OUTSTANDING) {
                Figures.check("the length", "1000", open.remove().get());
            }
        }
    }
}
