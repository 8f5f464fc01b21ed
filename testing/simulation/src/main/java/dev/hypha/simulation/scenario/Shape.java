package dev.hypha.simulation.scenario;

import dev.hypha.core.ChannelOptions;
import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.mix.Mix;
import dev.hypha.transport.TransportOptions;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// The cluster that a seed draws. Limits are small, so that a few calls reach them.
///
/// @param workers how many nodes run calls, beside one client
/// @param realMembership whether the nodes gossip; otherwise faults tell them what membership would
/// @param queueLength the calls that may wait at a node
/// @param heapBytes twice the memory for large arguments
/// @param creditBytes the credit of a connection
/// @param socketBytes what a link takes before it is read
/// @param delayMax the longest delay of the network
/// @param grace how long a connection waits for a new socket
record Shape(
        int workers,
        boolean realMembership,
        int queueLength,
        int heapBytes,
        int creditBytes,
        int socketBytes,
        Duration delayMax,
        Duration grace) {
    /// Longer than all faults of a seed together.
    static final Duration AMPLE_GRACE = Duration.ofSeconds(45);

    private static final int AMPLE = 1 << 30;

    static Shape draw(RandomGenerator random) {
        return new Shape(
                random.nextInt(1, 4),
                random.nextInt(8) == 0,
                random.nextInt(6) == 0 ? random.nextInt(4) : AMPLE,
                random.nextInt(12) == 0 ? 400_000 : AMPLE,
                random.nextBoolean() ? 64 << 10 : 16 << 20,
                1 << random.nextInt(12, 22),
                Duration.ofNanos(random.nextBoolean() ? 0 : 1L << random.nextInt(15, 22)),
                switch (random.nextInt(6)) {
                    case 0, 1 -> AMPLE_GRACE;
                    case 2 -> Duration.ofSeconds(2);
                    default -> Duration.ZERO;
                });
    }

    boolean mayRefuse() {
        return queueLength < AMPLE || heapBytes < AMPLE;
    }

    NodeOptions nodeOptions(int slots) {
        return NodeOptions.DEFAULT
                .withConcurrency(slots)
                .withQueueLength(queueLength)
                .withCancelGrace(Mix.GRACE)
                .withChannels(ChannelOptions.DEFAULT.withWindowBytes(8 << 10));
    }

    TransportOptions transportOptions(RandomGenerator random) {
        return TransportOptions.builder()
                .windowBytes(creditBytes)
                .queuedBytesMax(1 << 20)
                .chunkBytes(16 << random.nextInt(10, 13))
                .directWrites(random.nextInt(4) > 0)
                .handshakeTimeout(Duration.ofSeconds(2))
                .pingAfter(Duration.ofSeconds(1))
                .build();
    }
}
