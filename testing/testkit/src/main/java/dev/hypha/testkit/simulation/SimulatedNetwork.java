package dev.hypha.testkit.simulation;

import dev.hypha.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Simulates the network: packets take time, may be lost, duplicated or reordered, and do not pass cuts. Faults can
/// be changed at any time and affect the packets that are sent afterwards; a cut also stops packets that are already
/// on their way.
public final class SimulatedNetwork {
    private record Direction(NodeId from, NodeId to) {}

    private final RandomGenerator random;
    private final Map<NodeId, Integer> sides = new HashMap<>();
    private final Set<Direction> cuts = new HashSet<>();
    private long delayMinMillis = 1;
    private long delayMaxMillis = 5;
    private double loss;
    private double duplication;
    private long sent;
    private long bytes;

    SimulatedNetwork(RandomGenerator random) {
        this.random = random;
    }

    /// Sets the delay of packets. Each gets a random delay, so a wide range also changes their order.
    ///
    /// @param minMillis the shortest delay
    /// @param maxMillis the longest delay
    public void delay(long minMillis, long maxMillis) {
        if (minMillis < 0 || maxMillis < minMillis) {
            throw new IllegalArgumentException("a delay of " + minMillis + " to " + maxMillis + " ms makes no sense");
        }
        delayMinMillis = minMillis;
        delayMaxMillis = maxMillis;
    }

    /// Sets the share of packets that are lost.
    ///
    /// @param share 0 to 1
    public void loss(double share) {
        loss = share;
    }

    /// Sets the share of packets that arrive twice.
    ///
    /// @param share 0 to 1
    public void duplication(double share) {
        duplication = share;
    }

    /// Assigns nodes to a side of a partition. Packets are delivered only within a side. All nodes start on side
    /// 0.
    ///
    /// @param side a number for the side
    /// @param nodes the nodes on this side
    public void partition(int side, Iterable<NodeId> nodes) {
        nodes.forEach(node -> sides.put(node, side));
    }

    /// Cuts one direction between two nodes.
    ///
    /// @param from the node whose packets are lost
    /// @param to the node that no longer receives them
    public void cut(NodeId from, NodeId to) {
        cuts.add(new Direction(from, to));
    }

    /// Ends all partitions, cuts, loss and duplication, and resets the delay to a short one.
    public void heal() {
        sides.clear();
        cuts.clear();
        loss = 0;
        duplication = 0;
        delay(1, 5);
    }

    /// The number of packets sent since the last [#resetCounts], including lost ones.
    ///
    /// @return the count
    public long sent() {
        return sent;
    }

    /// The number of bytes in these packets.
    ///
    /// @return the count
    public long bytes() {
        return bytes;
    }

    /// Resets both counts to 0.
    public void resetCounts() {
        sent = 0;
        bytes = 0;
    }

    boolean passes(NodeId from, NodeId to) {
        return sides.getOrDefault(from, 0).equals(sides.getOrDefault(to, 0))
                && (cuts.isEmpty() || !cuts.contains(new Direction(from, to)));
    }

    /// Sends a packet: schedules the arrival of each copy that is delivered.
    void carry(NodeId from, NodeId to, int packetBytes, VirtualTime time, Runnable arrival) {
        sent++;
        bytes += packetBytes;
        int copies = duplication > 0 && random.nextDouble() < duplication ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            if (loss > 0 && random.nextDouble() < loss) {
                continue;
            }
            long delay = delayMinMillis + random.nextLong(delayMaxMillis - delayMinMillis + 1);
            time.at(time.nowMillis() + delay, () -> {
                if (passes(from, to)) {
                    arrival.run();
                }
            });
        }
    }
}
