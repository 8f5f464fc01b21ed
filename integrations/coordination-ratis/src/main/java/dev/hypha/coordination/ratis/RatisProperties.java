package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.Replica;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// The settings of Ratis, where its defaults do not fit many small groups on busy machines.
final class RatisProperties {
    static final long SEGMENT_BYTES_MAX = 1 << 20;

    /// A batch ends before it would exceed this size.
    static final int BATCH_BYTES_MAX = Replica.COMMAND_BYTES_MAX + 1024;

    private RatisProperties() {}

    static RaftProperties of(Endpoint.Tcp listen, Duration electionTimeout, long snapshotBytes) {
        RaftProperties properties = new RaftProperties();
        network(properties, listen);
        times(properties, electionTimeout.toMillis());
        log(properties, Math.min(SEGMENT_BYTES_MAX, snapshotBytes / 4));
        return properties;
    }

    private static void network(RaftProperties properties, Endpoint.Tcp listen) {
        RaftConfigKeys.Rpc.setType(properties, new PeerRpc());
        GrpcConfigKeys.Server.setHost(properties, listen.host());
        GrpcConfigKeys.Server.setPort(properties, listen.port());
        int loops = Math.clamp(Runtime.getRuntime().availableProcessors() / 4, 1, 4);
        GrpcConfigKeys.Server.setBossGroupSize(properties, 1);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, loops); // PeerTls needs loops of this engine alone
        GrpcConfigKeys.Client.setWorkerGroupSize(properties, loops);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.ONE_MB);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    }

    private static void times(RaftProperties properties, long election) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(election));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(election * 3 / 2)); // a follower may take twice this
        RaftServerConfigKeys.setStagingTimeout(properties, millis(Math.max(10_000, 6 * election)));
        // A leader that has lost its majority may be the only one that can win the next election.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(2 * election));
        // After a long pause the server would close itself. A paused member is harmless here.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(3650, TimeUnit.DAYS));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,3, " + election / 2 + "ms,2000000000");
        // Repetitions are recognized in the replicated state.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, millis(1000));
    }

    private static void log(RaftProperties properties, long segment) {
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(BATCH_BYTES_MAX + 1024));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(BATCH_BYTES_MAX + 2048));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segment));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(segment));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 1);
        // Entries that only record the commit index would double the writes to the disk.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Ratis 3.3 would chain a follower's appends, so that one that fails, as a late one behind a snapshot does,
        // fails all later ones. It would also acknowledge a longer batch that begins like one in the chain, unwritten.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // A member that is down must not keep the log from shrinking.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
