package dev.hypha.coordination.ratis;

import java.io.IOException;
import java.lang.reflect.Method;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;

/// The pause of gRPC between attempts to connect, which grows to two minutes. Ratis ends it only for a leader. So after
/// a long loss of the majority, the one member that can win the election would not reach the one that has returned.
final class ConnectBackoff {
    private ConnectBackoff() {}

    /// Connects at once to another member of one of the server's groups. A working connection is left alone.
    static void reset(RaftServer server, String member) throws IOException {
        Object client = ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc())
                .getProxies()
                .getProxy(RaftPeerId.valueOf(member));
        try {
            // The method is public, but its class is not. Replacing the client would break the streams of all groups.
            Method reset = client.getClass().getMethod("resetConnectBackoff");
            reset.setAccessible(true);
            reset.invoke(client);
        } catch (ReflectiveOperationException e) {
            throw new IOException("Ratis does not reset the pause between attempts to connect", e);
        }
    }
}
