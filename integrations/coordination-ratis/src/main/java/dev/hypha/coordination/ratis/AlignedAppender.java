package dev.hypha.coordination.ratis;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/// Sends the heartbeats of all groups at the same moments, so that they share packets and wake each processor once.
/// None is sent later than Ratis would send it.
class AlignedAppender extends GrpcLogAppender {
    AlignedAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    @Override
    public long getWaitTimeMs() {
        long period = Math.max(1, getServer().properties().minRpcTimeoutMs() / 2);
        long sinceSent = getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
        long sinceDue = Math.floorMod(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), period);
        if (sinceSent > sinceDue) {
            triggerHeartbeat();
        }
        return Math.min(super.getWaitTimeMs(), period - sinceDue);
    }
}
