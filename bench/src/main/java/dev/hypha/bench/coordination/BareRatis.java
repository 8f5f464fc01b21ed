package dev.hypha.bench.coordination;

import dev.hypha.bench.support.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/// Three Ratis servers whose state machine does nothing, and Ratis' own client. They have the two settings by which
/// Hypha's engine speeds Ratis up: no wait between appends, and no entries for the commit index.
final class BareRatis implements AutoCloseable {
    private final List<RaftServer> servers = new ArrayList<>();
    private final RaftClient client;

    BareRatis(Path folder) throws IOException {
        List<Integer> ports = Ports.free(3);
        List<RaftPeer> peers = ports.stream()
                .map(port -> RaftPeer.newBuilder()
                        .setId("p" + port)
                        .setAddress("127.0.0.1:" + port)
                        .build())
                .toList();
        RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
        for (int i = 0; i < peers.size(); i++) {
            RaftProperties properties = new RaftProperties();
            GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
            GrpcConfigKeys.Server.setPort(properties, ports.get(i));
            RaftServerConfigKeys.setStorageDir(
                    properties, List.of(folder.resolve("ratis-" + i).toFile()));
            RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
            RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2));
            RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
            RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
            RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
            RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
            servers.add(RaftServer.newBuilder()
                    .setServerId(peers.get(i).getId())
                    .setGroup(group)
                    .setProperties(properties)
                    .setStateMachine(new BaseStateMachine())
                    .build());
            servers.getLast().start();
        }
        client = RaftClient.newBuilder()
                .setRaftGroup(group)
                .setProperties(new RaftProperties())
                .build();
    }

    /// The asynchronous API keeps one stream open, and is faster than the blocking one.
    void write(String value) {
        client.async().send(Message.valueOf(value)).join();
    }

    void read() {
        client.async().sendReadOnly(Message.valueOf("key")).join();
    }

    @Override
    public void close() throws IOException {
        client.close();
        for (RaftServer each : servers) {
            each.close();
        }
    }
}
