package dev.hypha.placement;

import dev.hypha.NodeInfo;
import dev.hypha.NodeLabels;
import dev.hypha.spi.PlacementStrategy.Candidates;
import java.nio.charset.StandardCharsets;
import java.util.function.IntPredicate;

/// The strategies. Each of them chooses one of several nodes that are equally good, without allocating memory.
public final class Picker {
    /// Up to this number of nodes, the loads of all of them are compared.
    private static final int FEW = 4;

    private Picker() {}

    /// Chooses the least loaded of a few nodes. If there are more, chooses the less loaded of two, which depend
    /// on the call's number.
    ///
    /// @param candidates the nodes, at least one
    /// @param sequence the call's number
    /// @return the index of the node
    public static int leastLoaded(Candidates candidates, long sequence) {
        int size = candidates.size();
        if (size == 1) {
            return 0; // does not read its load, which other threads change all the time
        }
        if (size <= FEW) {
            return leastLoadedOf(candidates, sequence, _ -> true);
        }
        long drawn = mix(sequence);
        int first = (int) Long.remainderUnsigned(drawn, size);
        int second = (int) Long.remainderUnsigned(mix(drawn), size - 1);
        if (second >= first) {
            second++;
        }
        return isLessLoaded(candidates, second, first) ? second : first;
    }

    /// Compares the loads of two nodes for each of their processors; or as they are, if one does not report those.
    ///
    /// @param candidates the nodes
    /// @param one the index of a node
    /// @param other the index of another
    /// @return true if the first has less
    public static boolean isLessLoaded(Candidates candidates, int one, int other) {
        int own = candidates.processors(one);
        int others = candidates.processors(other);
        return (own == 0 || others == 0)
                ? candidates.load(one) < candidates.load(other)
                : candidates.load(one) * others < candidates.load(other) * own;
    }

    /// Chooses the least loaded of some nodes. If several have the same load, the first one is chosen; the search
    /// starts at another node for each call.
    ///
    /// @param candidates the nodes, at least one
    /// @param sequence the call's number
    /// @param some returns whether the node with an index may be chosen
    /// @return the index of the node, or -1 if none may be chosen
    public static int leastLoadedOf(Candidates candidates, long sequence, IntPredicate some) {
        int size = candidates.size();
        int start = (int) Long.remainderUnsigned(sequence, size);
        int best = -1;
        for (int i = 0; i < size; i++) {
            int index = start + i < size ? start + i : start + i - size;
            if (some.test(index) && (best < 0 || isLessLoaded(candidates, index, best))) {
                best = index;
            }
        }
        return best;
    }

    /// Chooses the node with the highest weight for a key; the first one if several have the same weight.
    ///
    /// @param candidates the nodes, at least one
    /// @param key the key
    /// @return the index of the node
    public static int byKey(Candidates candidates, String key) {
        long seed = seed(key);
        int best = 0;
        long bestWeight = weight(seed, candidates.node(0).id().name());
        for (int i = 1; i < candidates.size(); i++) {
            long weight = weight(seed, candidates.node(i).id().name());
            if (Long.compareUnsigned(weight, bestWeight) > 0) {
                best = i;
                bestWeight = weight;
            }
        }
        return best;
    }

    /// Chooses the least loaded of the nodes at a place, or of all nodes if none is there.
    ///
    /// @param candidates the nodes, at least one
    /// @param place the name of a node, or a value of the label [NodeLabels#HOST]
    /// @param sequence the call's number
    /// @return the index of the node
    public static int near(Candidates candidates, String place, long sequence) {
        int found = leastLoadedOf(candidates, sequence, index -> isAt(candidates.node(index), place));
        return found >= 0 ? found : leastLoaded(candidates, sequence);
    }

    /// Whether a node is at a place, in the sense of [#near].
    ///
    /// @param node the node
    /// @param place the name of a node, or a value of the label [NodeLabels#HOST]
    /// @return true if it is there
    public static boolean isAt(NodeInfo node, String place) {
        return node.id().name().equals(place) || place.equals(node.labels().get(NodeLabels.HOST));
    }

    /// A node's weight for a key. The node with the highest weight runs the calls of that key. So when a node
    /// is added or removed, only the keys of that node move. Highest random weight hashing (Thaler and
    /// Ravishankar, 1998).
    ///
    /// @param key the key
    /// @param nodeName the node's name
    /// @return the weight, as an unsigned number
    public static long affinity(String key, String nodeName) {
        return weight(seed(key), nodeName);
    }

    private static long seed(String key) {
        long hash = 0x9E3779B97F4A7C15L;
        for (byte each : key.getBytes(StandardCharsets.UTF_8)) {
            hash = mix(hash ^ (each & 0xff));
        }
        return hash;
    }

    /// Computes a weight. Names of nodes are ASCII.
    private static long weight(long seed, String nodeName) {
        long hash = seed;
        for (int i = 0; i < nodeName.length(); i++) {
            hash = mix(hash ^ nodeName.charAt(i));
        }
        return hash;
    }

    /// The finalizer of SplitMix64 (Steele, Lea, Flood 2014).
    private static long mix(long value) {
        long z = value + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
