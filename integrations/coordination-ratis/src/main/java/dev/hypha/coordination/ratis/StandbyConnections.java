package dev.hypha.coordination.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;

/// The connections from a follower to the other members, which Ratis opens only for an election. A member that has just
/// restarted would then load gRPC's client and make its TLS handshakes while the group has no leader. On a busy machine
/// that outlasts the election's timeout, and a rolling restart costs holders their locks.
final class StandbyConnections {
    private StandbyConnections() {}

    /// Begins to connect to another member of one of the server's groups. It does nothing if gRPC is connected or
    /// tries.
    static void open(RaftServer server, String member) throws IOException {
        Object client = ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc())
                .getProxies()
                .getProxy(RaftPeerId.valueOf(member));
        try {
            for (Field field : client.getClass().getDeclaredFields()) { // one channel for entries, one for heartbeats
                if (field.getType() == ManagedChannel.class) {
                    field.setAccessible(true);
                    if (field.get(client) instanceof ManagedChannel channel) {
                        var _ = channel.getState(true);
                    }
                }
            }
        } catch (IllegalAccessException e) {
            throw new IOException("Ratis does not show its connections", e);
        }
    }
}
