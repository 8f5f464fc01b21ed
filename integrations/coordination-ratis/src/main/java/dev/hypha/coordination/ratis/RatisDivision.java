package dev.hypha.coordination.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.coordination.spi.Replica;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps one group running in the Ratis server, which calls that a division. Ratis stops a log for good after one
/// failed write, so this class closes the division, and starts a new one when the disk accepts writes again.
final class RatisDivision<C, R> {
    static final ClientId CLIENT = ClientId.randomId();

    private static final Logger LOG = NodeLog.of(RatisEngine.class);
    private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long MEASURE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 60_000;

    private final EngineContext context;
    private final RaftServer server;
    private final String name;
    private final RaftGroup group;
    private final Replica<C, R> replica;
    private final long snapshotBytes;
    private final SyncedMark synced;
    private final LongAdder elections = new LongAdder();
    private volatile @Nullable Running<C, R> running;
    private volatile GroupState stopped = GroupState.stopped(GroupState.Health.FAILED, "it is starting");
    private volatile long bytes;
    private CompletableFuture<?> snapshot = CompletableFuture.completedFuture(true);
    private long retryAt = System.nanoTime();
    private long measureAt = retryAt;
    private boolean hasFailed;
    private boolean hasRun;
    private boolean closed;

    record Running<C, R>(RaftServer.Division raft, RatisMachine<C, R> machine) {
        boolean works() {
            return machine.failure().isEmpty() && raft.getInfo().isAlive();
        }
    }

    RatisDivision(EngineContext context, RaftServer server, String name, Set<String> members, Replica<C, R> replica) {
        this.context = context;
        this.server = server;
        this.name = name;
        this.group = RaftGroup.valueOf(
                idOf(name), members.stream().map(MemberAddresses::peer).toList());
        this.replica = replica;
        this.snapshotBytes = context.snapshotBytes();
        this.synced = new SyncedMark(folderOf(context, name));
    }

    static RaftGroupId idOf(String name) {
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(UTF_8)));
    }

    static Path folderOf(EngineContext context, String name) {
        return folderOf(context.folder(), name);
    }

    static Path folderOf(Path engineFolder, String name) {
        return engineFolder.resolve(idOf(name).getUuid().toString());
    }

    static boolean isStored(EngineContext context, String name) {
        return Files.exists(folderOf(context, name).resolve("current").resolve("raft-meta"));
    }

    static String cause(Throwable failure) {
        @Nullable Throwable cause = failure.getCause();
        return cause != null ? cause(cause) : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    String name() {
        return name;
    }

    Replica<C, R> replica() {
        return replica;
    }

    RatisMachine<C, R> newMachine() {
        return new RatisMachine<>(replica, elections::increment);
    }

    Optional<Running<C, R>> running() {
        return Optional.ofNullable(running).filter(Running::works);
    }

    GroupState state() {
        return running()
                .map(Running::raft)
                .map(raft -> {
                    DivisionInfo info = raft.getInfo();
                    RaftConfiguration members = raft.getRaftConf();
                    Optional<String> leader = Optional.ofNullable(info.getLeaderId())
                            .filter(_ -> !info.isCandidate())
                            .map(RaftPeerId::toString);
                    return new GroupState(
                            GroupState.Health.RUNNING,
                            "",
                            new GroupState.Leadership(info.getCurrentTerm(), leader, elections.sum()),
                            members.getAllPeers().stream()
                                    .map(peer -> peer.getId().toString())
                                    .sorted()
                                    .toList(),
                            new GroupState.Log(
                                    members.getLogEntryIndex(),
                                    Math.max(0, raft.getRaftLog().getLastCommittedIndex()),
                                    Math.max(0, info.getLastAppliedIndex()),
                                    bytes));
                })
                .orElse(stopped);
    }

    /// Starts the division if it does not run, and takes a snapshot if one is due.
    synchronized void keepUp() {
        @Nullable Running<C, R> current = running;
        long now = System.nanoTime();
        if (closed) {
            return;
        } else if (current == null) {
            if (now - retryAt >= 0) {
                start();
            }
        } else if (!current.works()) {
            fail(GroupState.Health.FAILED, current.machine().failure().orElse("Raft has stopped it"));
            stop();
        } else if (snapshot.isDone() && current.machine().needsSnapshot(snapshotBytes)) {
            snapshot = server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                    CLIENT, server.getId(), group.getGroupId(), CallId.getAndIncrement(), SNAPSHOT_TIMEOUT_MILLIS, 1));
        }
        running().ifPresent(this::markSynced);
        if (now - measureAt >= 0) {
            measureAt = now + MEASURE_NANOS;
            bytes = size(folderOf(context, name).toFile());
        }
    }

    /// Only committed entries count, because a leader may replace the others.
    private void markSynced(Running<C, R> current) {
        RaftLog log = current.raft().getRaftLog();
        try {
            synced.write(Math.min(log.getLastCommittedIndex(), log.getFlushIndex()));
        } catch (IOException e) {
            LOG.debug("the mark of group {} lags; its log reports a failing disk", name, e);
        }
    }

    /// Returns false if the files cannot be used now.
    private boolean repairLog() {
        try {
            for (String change :
                    isStored(context, name) ? LogRepair.repair(folderOf(context, name)) : List.<String>of()) {
                LOG.warn(
                        "member {} was stopped while it wrote the log of group {}: {}", context.member(), name, change);
            }
            return true;
        } catch (IOException e) {
            fail(
                    hasFailed ? GroupState.Health.WITHDRAWN : GroupState.Health.FAILED,
                    "it cannot be loaded: " + cause(e));
            return false;
        }
    }

    private void start() {
        Optional<String> disk = hasFailed ? probeDisk() : Optional.empty();
        if (disk.isPresent()) {
            fail(GroupState.Health.FAILED, disk.get());
            return;
        } else if (hasRun && !isStored(context, name)) {
            fail(GroupState.Health.WITHDRAWN, "its files are missing");
            return;
        } else if (!repairLog()) {
            return;
        }
        var added = server.groupManagementAsync(
                GroupManagementRequest.newAdd(CLIENT, server.getId(), CallId.getAndIncrement(), group, false));
        RaftServer.@Nullable Division raft = null;
        try {
            raft = server.getDivision(group.getGroupId());
            added.join();
            endPolling(raft);
            @SuppressWarnings("unchecked") // it comes from newMachine
            RatisMachine<C, R> machine = (RatisMachine<C, R>) raft.getStateMachine();
            running = new Running<>(raft, machine);
            stopped = GroupState.stopped(GroupState.Health.FAILED, "it has just stopped");
            hasRun = true;
            if (hasFailed) {
                LOG.info("the replica of group {} on member {} runs again", name, context.member());
            }
        } catch (IOException | CompletionException e) {
            if (raft != null) {
                raft.close();
            }
            // If the disk works and a second start fails too, the files are damaged.
            fail(
                    hasFailed ? GroupState.Health.WITHDRAWN : GroupState.Health.FAILED,
                    "it cannot be loaded: " + cause(e));
        }
    }

    private void endPolling(RaftServer.Division raft) {
        try {
            CommitSignal.install(raft);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.debug("group {} goes on polling for commits", name, e);
        }
    }

    private void fail(GroupState.Health health, String why) {
        if (!why.equals(stopped.trouble())) {
            LOG.warn(
                    "HYP-COORD-007 the replica of group {} on member {} does not run, and keeps trying: {}",
                    name,
                    context.member(),
                    why);
        }
        stopped = GroupState.stopped(health, why);
        hasFailed = true;
        retryAt = System.nanoTime() + RETRY_NANOS;
    }

    /// Returns why the disk has no room for two segments, or empty.
    private Optional<String> probeDisk() {
        try (FileChannel probe = FileChannel.open(
                StoreFiles.createFolder(context.folder()).resolve("probe"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer zeros = ByteBuffer.allocate((int) (2 * RatisProperties.SEGMENT_BYTES_MAX));
            while (zeros.hasRemaining()) {
                probe.write(zeros);
            }
            probe.force(false);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(context.folder() + " cannot be written: " + cause(e));
        }
    }

    private static long size(File file) {
        File @Nullable [] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(RatisDivision::size).sum();
    }

    private void stop() {
        @Nullable Running<C, R> current = running;
        running = null;
        if (current != null) {
            server.groupManagementAsync(GroupManagementRequest.newRemove(
                            CLIENT, server.getId(), CallId.getAndIncrement(), group.getGroupId(), false, false))
                    .join();
        }
    }

    synchronized void close() {
        closed = true;
        stop();
    }
}
