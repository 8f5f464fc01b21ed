package dev.hypha.membership;

/// Times and sizes of the protocol. The defaults suit networks with round trips below 100 ms and clusters of up to
/// some thousand nodes. All nodes of a cluster should have the same options.
///
/// @param probeIntervalMillis the time between two probes, while the node itself is healthy
/// @param probeTimeoutMillis how long to wait for a direct answer before asking others to probe too; less than the
///     interval
/// @param indirectProbes how many other nodes are asked to probe
/// @param gossipIntervalMillis the time between two rounds of news, while there is any
/// @param gossipFanout the number of nodes that receive news in each round
/// @param suspicionMinMillis the shortest time from suspicion to death, in clusters of up to 1000 nodes
/// @param suspicionMaxFactor the time from suspicion to death without any confirmation, as a multiple of the
///     shortest time
/// @param confirmations the number of independent confirmations that shorten this time to its minimum
/// @param syncIntervalMillis the time between two exchanges of the full state with another node, in clusters of up
///     to 32 nodes
/// @param joinJitterMillis the longest random delay before a join, so that a thousand nodes do not join at the
///     same time
/// @param endedKeptMillis how long nodes that died or left are still listed
/// @param packetBytesMax the size up to which packets are filled
public record MembershipOptions(
        long probeIntervalMillis,
        long probeTimeoutMillis,
        int indirectProbes,
        long gossipIntervalMillis,
        int gossipFanout,
        long suspicionMinMillis,
        int suspicionMaxFactor,
        int confirmations,
        long syncIntervalMillis,
        long joinJitterMillis,
        long endedKeptMillis,
        int packetBytesMax) {
    /// The defaults. All nodes know of a crash in less than 10 s, and a pause of 5 s has no effect.
    public static final MembershipOptions DEFAULT =
            new MembershipOptions(500, 200, 3, 200, 3, 6_000, 3, 3, 30_000, 1_000, 3_600_000, 16 * 1024);

    /// Checks the values and their combination.
    public MembershipOptions {
        positive("probeIntervalMillis", probeIntervalMillis);
        positive("probeTimeoutMillis", probeTimeoutMillis);
        positive("gossipIntervalMillis", gossipIntervalMillis);
        positive("gossipFanout", gossipFanout);
        positive("suspicionMinMillis", suspicionMinMillis);
        positive("suspicionMaxFactor", suspicionMaxFactor);
        positive("syncIntervalMillis", syncIntervalMillis);
        positive("endedKeptMillis", endedKeptMillis);
        if (probeTimeoutMillis >= probeIntervalMillis) {
            throw new IllegalArgumentException("probeTimeoutMillis must be less than probeIntervalMillis "
                    + probeIntervalMillis + ", was " + probeTimeoutMillis);
        }
        if (suspicionMinMillis < 2 * probeIntervalMillis) {
            throw new IllegalArgumentException("suspicionMinMillis must be at least two probe intervals, "
                    + 2 * probeIntervalMillis + ", was " + suspicionMinMillis);
        }
        if (indirectProbes < 0 || confirmations < 0 || joinJitterMillis < 0) {
            throw new IllegalArgumentException(
                    "indirectProbes, confirmations and joinJitterMillis must not be negative, were " + indirectProbes
                            + ", " + confirmations + ", " + joinJitterMillis);
        }
        if (packetBytesMax < PacketLimits.PACKET_BYTES_FLOOR || packetBytesMax > PacketLimits.PACKET_BYTES_MAX) {
            throw new IllegalArgumentException("packetBytesMax must be " + PacketLimits.PACKET_BYTES_FLOOR + " to "
                    + PacketLimits.PACKET_BYTES_MAX + ", was " + packetBytesMax);
        }
    }

    /// These options with another delay of joins.
    ///
    /// @param replacement the longest random delay before a join
    /// @return the new options
    public MembershipOptions withJoinJitterMillis(long replacement) {
        return with(suspicionMinMillis, replacement);
    }

    /// These options with another time for which a node may be silent.
    ///
    /// @param replacement the shortest time from suspicion to death
    /// @return the new options
    public MembershipOptions withSuspicionMinMillis(long replacement) {
        return with(replacement, joinJitterMillis);
    }

    private MembershipOptions with(long suspicionMinMillis, long joinJitterMillis) {
        return new MembershipOptions(
                probeIntervalMillis,
                probeTimeoutMillis,
                indirectProbes,
                gossipIntervalMillis,
                gossipFanout,
                suspicionMinMillis,
                suspicionMaxFactor,
                confirmations,
                syncIntervalMillis,
                joinJitterMillis,
                endedKeptMillis,
                packetBytesMax);
    }

    private static void positive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be at least 1, was " + value);
        }
    }
}
