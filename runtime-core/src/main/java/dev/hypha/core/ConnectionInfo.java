package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.transport.Connection;
import dev.hypha.transport.internal.ManagedConnection;
import java.time.Duration;
import java.util.Optional;

/// An open connection, as one of its two nodes sees it. The counts go on when it resumes.
///
/// @param peer the node at the other end
/// @param id tells it from other connections to that node, such as the one that it has replaced
/// @param dialled whether this node has opened it, to send its calls
/// @param interrupted whether it has lost its socket, and waits for another
/// @param roundTrip of the latest ping, with its wait behind other bytes; empty until one is answered
/// @param bytesSent bytes of frames, before encryption
/// @param bytesReceived likewise
/// @param resumptions how often it has continued on a new socket
public record ConnectionInfo(
        NodeId peer,
        long id,
        boolean dialled,
        boolean interrupted,
        Optional<Duration> roundTrip,
        long bytesSent,
        long bytesReceived,
        long resumptions) {
    static ConnectionInfo of(Connection connection, boolean dialled) {
        ManagedConnection.Counts counts = ManagedConnection.of(connection).counts();
        return new ConnectionInfo(
                connection.peer().hello().node(),
                System.identityHashCode(connection),
                dialled,
                counts.isInterrupted(),
                Optional.of(Duration.ofNanos(counts.roundTripNanos())).filter(Duration::isPositive),
                counts.bytesSent(),
                counts.bytesReceived(),
                counts.resumptions());
    }
}
