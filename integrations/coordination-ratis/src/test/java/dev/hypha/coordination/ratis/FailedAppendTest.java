package dev.hypha.coordination.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The test plays the leader of a follower that has Hypha's settings.
@Timeout(120)
class FailedAppendTest {
    private static final RaftPeerId LEADER = RaftPeerId.valueOf("leader");
    private static final RaftPeerId FOLLOWER = RaftPeerId.valueOf("follower");
    private static final RaftGroupId GROUP = RatisDivision.idOf("0");
    private static final long TERM = 2;

    @Test
    void aFollowerTakesFurtherEntriesAfterOneThatDoesNotFitItsLog(@TempDir Path folder) throws IOException {
        try (RaftServer follower = startFollower(folder)) {
            assertEquals(AppendResult.SUCCESS, append(follower, 0, TERM));
            assertThrows(Exception.class, () -> append(follower, 1, TERM - 1));

            assertEquals(AppendResult.SUCCESS, append(follower, 1, TERM));
            assertEquals(2, follower.getDivision(GROUP).getRaftLog().getNextIndex());
        }
    }

    private static RaftServer startFollower(Path folder) throws IOException {
        RaftProperties properties = RatisProperties.of(new Endpoint.Tcp("127.0.0.1", 0), Duration.ofHours(1), 1 << 20);
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        RaftServer server = RaftServer.newBuilder()
                .setServerId(FOLLOWER)
                .setGroup(RaftGroup.valueOf(GROUP, peer(LEADER), peer(FOLLOWER)))
                .setProperties(properties)
                .setParameters(PeerRpc.parameters(new PeerGuard(FOLLOWER.toString(), Optional.empty())))
                .setStateMachine(new BaseStateMachine())
                .build();
        server.start();
        return server;
    }

    private static RaftPeer peer(RaftPeerId id) {
        return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:0").build();
    }

    private static AppendResult append(RaftServer follower, long index, long term) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(LEADER.toByteString())
                        .setReplyId(FOLLOWER.toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString())))
                .setLeaderTerm(TERM)
                .setLeaderCommit(-1)
                .addEntries(LogEntryProto.newBuilder()
                        .setIndex(index)
                        .setTerm(term)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                .setClientId(RatisDivision.CLIENT.toByteString())));
        if (index > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(TERM).setIndex(index - 1));
        }
        return follower.appendEntries(request.build()).getResult();
    }
}
