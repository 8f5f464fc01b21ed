package dev.hypha.membership;

/// The limits of a packet. Readers refuse packets that exceed them, and writers never write any.
final class PacketLimits {
    /// The largest packet that is read.
    static final int PACKET_BYTES_MAX = 64 * 1024;
    /// The largest description of one node.
    static final int BODY_BYTES_MAX = 8 * 1024;
    /// The smallest allowed limit for the size of packets. A required row may exceed it.
    static final int PACKET_BYTES_FLOOR = 1024;
    /// The maximum number of rows in a packet.
    static final int ROWS_MAX = 4096;
    /// The maximum number of labels of a node, and likewise of its taints and resources.
    static final int FACTS_MAX = 1024;
    /// The longest endpoint, key, value or version, in bytes of UTF-8.
    static final int TEXT_BYTES_MAX = 1024;

    private PacketLimits() {}
}
