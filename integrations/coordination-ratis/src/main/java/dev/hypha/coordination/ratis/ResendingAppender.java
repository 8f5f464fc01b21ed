package dev.hypha.coordination.ratis;

import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.slf4j.Logger;

/// Sends the last entry again if its acknowledgement was lost with a connection.
///
/// Ratis 3.3 relies on the next entry for that, because heartbeats acknowledge nothing. But a new leader accepts no
/// entry until its first one is committed, so it would lead for ever without answering.
final class ResendingAppender extends AlignedAppender {
    private static final Logger LOG = NodeLog.of(ResendingAppender.class);

    /// An acknowledgement that is just being handled looks like a lost one.
    private static final long RESEND_NANOS = Duration.ofMillis(200).toNanos();

    private long suspect = RaftLog.INVALID_LOG_INDEX;
    private long since;

    ResendingAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    /// Ratis calls this at least for each heartbeat, with the lock that guards the follower's next index.
    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat) throws RaftLogIOException {
        long last = getFollower().getNextIndex() - 1;
        if (!hasPendingDataRequests()
                && last > Math.max(getFollower().getMatchIndex(), getRaftLog().getLastCommittedIndex())
                && last == getRaftLog().getNextIndex() - 1) {
            if (last != suspect) {
                suspect = last;
                since = System.nanoTime();
            } else if (System.nanoTime() - since > RESEND_NANOS) {
                LOG.debug("entry {} is sent again to {}", last, getFollowerId());
                getFollower().setNextIndex(last);
                suspect = RaftLog.INVALID_LOG_INDEX;
            }
        }
        return super.newAppendEntriesRequest(callId, heartbeat);
    }
}
