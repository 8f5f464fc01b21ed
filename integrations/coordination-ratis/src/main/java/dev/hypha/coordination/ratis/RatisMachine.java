package dev.hypha.coordination.ratis;

import dev.hypha.coordination.spi.Replica;
import dev.hypha.spi.internal.AtomicFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/// Connects a [Replica] to Ratis. A log entry is a batch of commands, each with its length in front.
final class RatisMachine<C, R> extends BaseStateMachine {
    private static final long SNAPSHOT_NANOS = Duration.ofMinutes(10).toNanos();

    /// What Ratis adds to each entry on disk, approximately.
    private static final int ENTRY_BYTES = 48;

    private final Replica<C, R> replica;
    private final Runnable onElection;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final AtomicLong bytesSinceSnapshot = new AtomicLong();
    private volatile long snapshotAt = System.nanoTime();
    private volatile Optional<String> failure = Optional.empty();
    private volatile TermStart termStart = TermStart.NONE;

    /// When this replica applied its first entry of a term.
    record TermStart(long term, long nanos) {
        static final TermStart NONE = new TermStart(-1, 0);
    }

    /// The results of a batch. They never leave the JVM.
    record Results<R>(List<R> all) implements Message {
        @Override
        public ByteString getContent() {
            return ByteString.EMPTY;
        }
    }

    RatisMachine(Replica<C, R> replica, Runnable onElection) {
        this.replica = replica;
        this.onElection = onElection;
    }

    static Message entryOf(List<byte[]> commands) {
        ByteBuffer entry = ByteBuffer.allocate(
                commands.stream().mapToInt(each -> Integer.BYTES + each.length).sum());
        commands.forEach(each -> entry.putInt(each.length).put(each));
        return Message.valueOf(UnsafeByteOperations.unsafeWrap(entry.array()));
    }

    /// Empty for an entry of Raft's own.
    static List<byte[]> commandsOf(LogEntryProto entry) {
        ByteBuffer bytes = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        List<byte[]> commands = new ArrayList<>();
        while (bytes.hasRemaining()) {
            commands.add(new byte[bytes.getInt()]);
            bytes.get(commands.getLast());
        }
        return commands;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        bytesSinceSnapshot.addAndGet(ENTRY_BYTES
                + (long) entry.getStateMachineLogEntry().getLogData().size());
        long age = transaction.getStateMachineContext() instanceof Long received ? System.nanoTime() - received : 0;
        List<R> results = new ArrayList<>();
        try {
            for (byte[] command : commandsOf(entry)) {
                results.add(replica.apply(entry.getIndex(), replica.decode(command), age));
            }
        } catch (RuntimeException e) {
            fail("entry " + entry.getIndex() + " cannot be applied: " + e);
            throw e;
        }
        notifyTermIndexUpdated(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(new Results<>(results));
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        updateLastAppliedTermIndex(term, index);
        if (term != termStart.term()) {
            termStart = new TermStart(term, System.nanoTime());
        }
    }

    /// Called when a follower appends an entry.
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        return super.startTransaction(entry, role).setStateMachineContext(System.nanoTime());
    }

    TermStart termStart() {
        return termStart;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage files) throws IOException {
        super.initialize(server, group, files);
        storage.init(files);
        reinitialize();
    }

    /// Ratis installs a snapshot only if the machine is paused.
    @Override
    public void pause() {
        if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().startAndTransition(this::load, IOException.class);
    }

    private void load() throws IOException {
        @Nullable SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
        if (latest == null) {
            replica.reset();
            return;
        }
        Path file = latest.getFile().getPath();
        if (latest.hasMd5()) {
            MD5FileUtil.verifySavedMD5(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
        }
        // Ratis does not wait for the disk when it stores a leader's snapshot, which replaces the log.
        AtomicFiles.flush(file);
        replica.restore(Files.readAllBytes(file));
        setLastAppliedTermIndex(latest.getTermIndex());
        bytesSinceSnapshot.set(0);
    }

    boolean needsSnapshot(long bytes) {
        long grown = bytesSinceSnapshot.get();
        return grown >= bytes || (grown > 0 && System.nanoTime() - snapshotAt > SNAPSHOT_NANOS);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        Path temporary = file.toPath().resolveSibling("snapshot.new");
        try {
            Files.write(temporary, replica.snapshot());
            MD5Hash checksum = MD5FileUtil.computeMd5ForFile(temporary.toFile());
            MD5FileUtil.saveMD5File(file, checksum);
            AtomicFiles.publish(temporary, file.toPath()); // Ratis deletes the log next
            storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file.toPath(), checksum), last));
        } finally {
            Files.deleteIfExists(temporary);
        }
        bytesSinceSnapshot.set(0);
        snapshotAt = System.nanoTime();
        return last.getIndex();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        if (leader != null) {
            onElection.run();
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        fail("its log cannot be written: " + RatisDivision.cause(cause));
    }

    /// Keeps the first reason.
    synchronized void fail(String why) {
        failure = failure.or(() -> Optional.of(why));
    }

    Optional<String> failure() {
        return failure;
    }
}
