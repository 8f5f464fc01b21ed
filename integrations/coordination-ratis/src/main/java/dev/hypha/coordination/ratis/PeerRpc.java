package dev.hypha.coordination.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis' gRPC transport with the node's security. Ratis creates it by its class name.
final class PeerRpc implements RpcType {
    private static final String GUARD = "hypha.guard";

    static Parameters parameters(PeerGuard guard) {
        Parameters parameters = new Parameters();
        parameters.put(GUARD, guard, PeerGuard.class);
        return parameters;
    }

    @Override
    public String name() {
        return PeerRpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        PeerGuard guard = parameters.get(GUARD, PeerGuard.class);
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                return new ResendingAppender(server, leader, follower);
            }

            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                GrpcServicesImpl.Builder services = GrpcServicesImpl.newBuilder()
                        .setServer(server)
                        .setCustomizer((builder, _) -> builder.intercept(guard));
                guard.tls()
                        .ifPresent(tls -> services.setServerSslContextForServer(tls.context(false))
                                .setServerSslContextForClient(tls.context(true)));
                return services.build();
            }
        };
    }
}
