package dev.hypha.transport.internal;

import dev.hypha.spi.NodeReadings.TransportReadings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Counts the traffic of one connection.
///
/// The counts are plain fields, and each has only one writer at a time: the owner of the right to write, or the event
/// loop. So counting costs only an addition, and readers may see slightly old values.
final class Traffic {
    /// Batches of 2^15 frames and more count as one size.
    private static final int SIZES = 16;

    // written by the owner of the right to write
    private long bytesSent;
    private long framesSent;
    private long creditStalls;
    private final long[] batches = new long[SIZES];

    // written by the event loop
    private long bytesReceived;
    private long framesReceived;
    private long resumptions;
    private boolean isInterrupted;

    /// Notes that a batch of frames is written next.
    void batch(int frames) {
        if (frames > 0) {
            framesSent += frames;
            batches[Math.min(SIZES - 1, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(frames))]++;
        }
    }

    void sent(long bytes) {
        bytesSent += bytes;
    }

    void stalled() {
        creditStalls++;
    }

    void received(long bytes) {
        framesReceived++;
        bytesReceived += bytes;
    }

    /// Counts a part of a frame's body, so that a slow link does not seem idle until the last part.
    void receivedChunk(long bytes) {
        bytesReceived += bytes;
    }

    void interrupted() {
        isInterrupted = true;
    }

    void resumed() {
        isInterrupted = false;
        resumptions++;
    }

    ManagedConnection.Counts counts(long roundTripNanos) {
        return new ManagedConnection.Counts(roundTripNanos, bytesSent, bytesReceived, resumptions, isInterrupted);
    }

    /// Returns the counts of the connection, which may be closed already.
    TransportReadings readings(int connections) {
        List<Long> sizes = new ArrayList<>(SIZES);
        for (long each : batches) {
            sizes.add(each);
        }
        return new TransportReadings(
                connections, bytesSent, bytesReceived, framesSent, framesReceived, sizes, creditStalls, Map.of());
    }
}
