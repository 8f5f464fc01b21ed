package dev.hypha.coordination.internal.log;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.log.LogFormat.Batch;
import dev.hypha.coordination.spi.Group;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.coordination.spi.Replica;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.SharedStore.Leader;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// A group whose log is in a shared store. One thread repeats one of three steps:
///
/// 1. **Follow**: apply new entries, and take the leadership if nobody has it.
/// 2. **Settle**: as the leader, apply all entries and append an empty one. A write whose outcome was unknown has then
///    either been applied, or can no longer arrive.
/// 3. **Lead**: append the waiting commands as one entry, apply it, and answer.
///
/// Followers ask for new entries instead of watching, so they do not depend on the store's history of changes.
public final class LogGroup<C, R> implements Group<C, R> {
    private static final Logger LOG = NodeLog.of(Coordination.class);

    /// With one more command, an entry stays below the 1.5 MB that etcd takes.
    private static final int BATCH_BYTES = 700_000;

    /// What all groups of a member share.
    ///
    /// @param members the members that it knows of, with itself
    public record Settings(
            String member,
            Duration electionTimeout,
            int batchSize,
            LongSupplier snapshotBytes,
            Supplier<List<String>> members) {
        public Duration leaseTime() {
            return electionTimeout.multipliedBy(2);
        }

        Duration pause() {
            return electionTimeout.dividedBy(5);
        }
    }

    /// Is told when this member has applied all entries of earlier terms, before it takes commands.
    public interface TermListener {
        /// Called by the thread of the log.
        ///
        /// @param hasSeenLastEntry whether this member has read the last entry soon after it was written
        void begins(long term, boolean hasSeenLastEntry);
    }

    private record Proposal<C, R>(C command, CompletableFuture<Commit<R>> commit) {}

    private final SharedStore.Log log;
    private final Replica<C, R> replica;
    private final Settings settings;
    private final LogReader<C, R> reader;
    private final Snapshots snapshots;
    private final TermListener terms;
    private final Thread thread;
    private final BlockingQueue<Proposal<C, R>> proposals = new LinkedBlockingQueue<>();
    private final AtomicReference<Optional<String>> successor = new AtomicReference<>(Optional.empty());
    private final AtomicBoolean wantsReload = new AtomicBoolean();
    private volatile @Nullable Leadership leadership;
    private volatile GroupState.Leadership seen = new GroupState.Leadership(0, Optional.empty(), 0);
    private volatile long committed;
    private volatile String trouble = "";
    private volatile String leaderTrouble = "";
    private volatile boolean hasStopped;
    private volatile boolean isLeaving;
    private volatile boolean isClosed;
    private boolean isSettled;
    private long leaderSeenAt = System.nanoTime();

    /// The last entry that was there when this member began or reached the store again; -1 until it knows that.
    private long firstSeen = -1;

    /// Creates a group. It begins with [#start].
    public LogGroup(String name, SharedStore.Log log, Replica<C, R> replica, Settings settings, TermListener terms) {
        this.log = log;
        this.replica = replica;
        this.settings = settings;
        this.terms = terms;
        this.reader = new LogReader<>(log, replica);
        this.snapshots = new Snapshots(log, replica, reader, settings.snapshotBytes(), () -> isClosed);
        this.thread = Thread.ofPlatform()
                .daemon()
                .name("hypha-coordination-log-" + name)
                .unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    static IllegalStateException notLeading() {
        return new IllegalStateException("this member does not lead");
    }

    private void run() {
        try {
            while (!isClosed) {
                try {
                    step();
                } catch (IOException e) {
                    trouble = String.valueOf(e.getMessage());
                    failProposals();
                    Thread.sleep(settings.pause());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (LogReader.WentBack | RuntimeException | Error e) {
            trouble = e instanceof LogReader.WentBack
                    ? String.valueOf(e.getMessage())
                    : "its log cannot be applied: " + e + "; restart the node";
            hasStopped = true;
        } finally {
            stepDown();
        }
    }

    private void step() throws IOException, InterruptedException, LogReader.WentBack {
        Leadership own = leadership;
        if (wantsReload.getAndSet(false)) {
            stepDown();
            reader.reset();
            firstSeen = -1;
        } else if (own == null) {
            follow();
        } else if (own.isOver() || isLeaving) {
            stepDown();
        } else {
            write(own);
        }
    }

    private void write(Leadership own) throws IOException, InterruptedException, LogReader.WentBack {
        try {
            if (isSettled) {
                lead(own);
            } else {
                settle(own);
            }
        } catch (SharedStore.Full e) {
            if (!snapshots.shrink(own.leader)) {
                throw e;
            }
        }
    }

    private SharedStore.Head readHead() throws IOException {
        SharedStore.Head head = log.head();
        committed = head.last();
        if (firstSeen < 0 || (!trouble.isEmpty() && head.last() > reader.applied())) {
            firstSeen = head.last();
        }
        see(head.leader());
        return head;
    }

    private void see(Optional<Leader> leader) {
        GroupState.Leadership before = seen;
        long term = leader.map(Leader::term).orElse(before.term());
        seen = new GroupState.Leadership(
                term, leader.map(Leader::member), before.elections() + (term == before.term() ? 0 : 1));
    }

    private void follow() throws IOException, InterruptedException, LogReader.WentBack {
        failProposals();
        SharedStore.Head head = readHead();
        if (head.last() != reader.applied()) {
            reader.catchUp(head);
        }
        long now = System.nanoTime();
        String wanted = reader.last().successor();
        leaderSeenAt = head.leader().isPresent() ? now : leaderSeenAt;
        if (head.leader().map(Leader::member).equals(Optional.of(settings.member()))) {
            log.resign(head.leader().get()); // its term is over, or the answer that began it was lost
        } else if (head.leader().isEmpty()
                && !isLeaving
                && (wanted.isEmpty()
                        || wanted.equals(settings.member())
                        || now - leaderSeenAt > settings.leaseTime().toNanos())) {
            log.lead(settings.member(), settings.leaseTime()).ifPresent(leader -> begin(leader, now));
        } else {
            trouble = "";
            Thread.sleep(settings.pause());
        }
    }

    private void begin(Leader leader, long askedAt) {
        Leadership own = new Leadership(log, leader, settings.leaseTime(), askedAt, reader::applied);
        isSettled = false;
        successor.set(Optional.empty());
        leadership = own;
        Thread.ofPlatform().daemon().name(thread.getName() + "-lease").start(own::run);
    }

    private void settle(Leadership own) throws IOException, LogReader.WentBack {
        SharedStore.Head head = readHead();
        reader.catchUp(head);
        if (!head.leader().equals(Optional.of(own.leader))) {
            stepDown();
            return;
        }
        boolean hasSeenLastEntry = reader.lastWithCommands() > firstSeen;
        if (append(own, "", List.of(), List.of())) {
            if (!own.isReady) {
                terms.begins(own.leader.term(), hasSeenLastEntry);
            }
            trouble = "";
            own.isReady = true;
        }
    }

    private void lead(Leadership own) throws IOException, InterruptedException {
        List<Proposal<C, R>> batch = new ArrayList<>();
        List<byte[]> encoded = new ArrayList<>();
        int bytes = 0;
        for (var next = proposals.poll(settings.pause().toNanos(), TimeUnit.NANOSECONDS);
                next != null;
                next = batch.size() < settings.batchSize() && bytes < BATCH_BYTES ? proposals.poll() : null) {
            batch.add(next);
            encoded.add(replica.encode(next.command));
            bytes += encoded.getLast().length;
        }
        String next = successor.get().orElse("");
        try {
            if ((!batch.isEmpty() || !next.isEmpty()) && append(own, next, batch, encoded)) {
                snapshots.takeIfDue(own.leader);
                if (!next.isEmpty()) {
                    stepDown();
                }
            }
        } finally {
            batch.stream()
                    .filter(each -> !each.commit.isDone())
                    .forEach(each -> each.commit.completeExceptionally(notLeading()));
        }
    }

    private boolean append(Leadership own, String next, List<Proposal<C, R>> batch, List<byte[]> encoded)
            throws IOException {
        Batch entry = new Batch(ThreadLocalRandom.current().nextLong(), next, encoded);
        byte[] bytes = entry.bytes();
        long index = reader.applied() + 1;
        isSettled = false;
        if (!log.append(own.leader, index, bytes)) {
            return false;
        }
        isSettled = true;
        committed = index;
        List<R> results =
                reader.apply(entry, batch.stream().map(Proposal::command).toList(), bytes.length);
        for (int each = 0; each < batch.size(); each++) {
            batch.get(each)
                    .commit
                    .complete(new Commit<>(
                            index,
                            results.get(each),
                            () -> List.of(new ProposalEvent.Acknowledged(settings.member(), ""))));
        }
        return true;
    }

    private void stepDown() {
        Leadership own = leadership;
        leadership = null;
        if (own != null) {
            own.end();
            leaderSeenAt = System.nanoTime();
        }
        failProposals();
    }

    private void failProposals() {
        for (var each = proposals.poll(); each != null; each = proposals.poll()) {
            each.commit.completeExceptionally(notLeading());
        }
    }

    /// Makes the replica forget its state, and read it again from the store.
    public void reload() {
        wantsReload.set(true);
    }

    /// The member that the store has last named as the leader.
    public Optional<String> leader() {
        return trouble.isEmpty() ? seen.leader() : Optional.empty();
    }

    /// Says why that leader is of no use to this member, or with an empty text that it is.
    public void leaderTrouble(String why) {
        leaderTrouble = why;
    }

    /// Gives the leadership up for good.
    public void leave() {
        isLeaving = true;
        Leadership own = leadership;
        if (own != null) {
            own.end();
            try {
                log.resign(own.leader);
            } catch (IOException e) {
                LOG.debug("the leadership ends when its time is over", e);
            }
        }
    }

    public void close() {
        isClosed = true;
        thread.interrupt();
    }

    @Override
    public OptionalLong term() {
        return OptionalLong.of(seen.term());
    }

    @Override
    public OptionalLong leading() {
        Leadership own = leadership;
        return own != null && own.isReady && !own.isOver() ? OptionalLong.of(own.leader.term()) : OptionalLong.empty();
    }

    @Override
    public CompletableFuture<Commit<R>> propose(C command) {
        Proposal<C, R> proposal = new Proposal<>(command, new CompletableFuture<>());
        proposals.add(proposal);
        if (leading().isEmpty()) {
            failProposals();
        }
        return proposal.commit;
    }

    @Override
    public CompletableFuture<?> confirmLeadership(Reads reads) {
        Leadership own = leadership;
        return own != null && own.isReady ? own.confirm() : CompletableFuture.failedFuture(notLeading());
    }

    @Override
    public CompletableFuture<?> changeMembers(Set<String> members) {
        return CompletableFuture.failedFuture(
                new UnsupportedOperationException("every node that reads the store is a member"));
    }

    @Override
    public CompletableFuture<?> handOver(String member) {
        successor.set(Optional.of(member));
        CompletableFuture<Boolean> led = new CompletableFuture<>();
        var unusedStage = led.orTimeout(settings.leaseTime().multipliedBy(2).toMillis(), TimeUnit.MILLISECONDS);
        Thread.startVirtualThread(() -> {
            for (; !led.isDone(); LockSupport.parkNanos(settings.pause().toNanos() / 4)) {
                if (seen.leader().equals(Optional.of(member))) {
                    led.complete(true);
                }
            }
        });
        return led;
    }

    @Override
    public GroupState state() {
        String why = trouble.isEmpty() && leadership == null ? leaderTrouble : trouble;
        GroupState.Leadership current = seen;
        return new GroupState(
                hasStopped
                        ? GroupState.Health.WITHDRAWN
                        : why.isEmpty() ? GroupState.Health.RUNNING : GroupState.Health.FAILED,
                why,
                hasStopped || (!why.isEmpty() && leading().isEmpty())
                        ? new GroupState.Leadership(current.term(), Optional.empty(), current.elections())
                        : current,
                settings.members().get(),
                new GroupState.Log(0, committed, reader.applied(), reader.bytes()));
    }
}
