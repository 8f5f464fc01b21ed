package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.Reply.Status;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Makes sure that each value which this worker keeps is whole, and is on a second worker. Thread safe.
final class Copies {
    private static final Logger LOG = NodeLog.of(Copies.class);

    /// How often a partner is asked although nothing has happened to it. It may have dropped a damaged copy.
    private static final Duration CONFIRM = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofSeconds(5);

    /// After this time a worker that leaves begins no further upload.
    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(20);

    /// How long the last worker waits for another one. It covers the longest pause between two attempts to connect,
    /// and a join.
    private static final Duration SUCCESSOR_WAIT = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Workers workers;
    private final BlobFiles files;
    private final Leases leases;
    private final Fetcher fetcher;
    private final LongAdder damaged = new LongAdder();

    /// The nodes that may have restarted since the last repair.
    private final Set<NodeId> reconnected = ConcurrentHashMap.newKeySet();

    private volatile boolean hadPartner;

    Copies(Workers workers, BlobFiles files, Leases leases, Fetcher fetcher) {
        this.workers = workers;
        this.files = files;
        this.leases = leases;
        this.fetcher = fetcher;
    }

    long damaged() {
        return damaged.sum();
    }

    /// Returns a piece for another node; no bytes if there is none.
    byte[] read(String key, long offset) {
        @Nullable Lease lease = leases.find(key);
        try {
            return lease == null || offset < 0 ? new byte[0] : pieces(lease).read(offset);
        } catch (IOException e) {
            return new byte[0]; // the reader then asks for a check
        }
    }

    private Pieces pieces(Lease lease) throws IOException {
        return Pieces.of(files.path(lease.key.digest()), lease.key.bytes());
    }

    // ---- the second copy

    /// Records who else keeps a value. A partner that is alive stays, or three workers would confirm each other in
    /// turn.
    void keptWith(Lease lease, Optional<NodeId> sender) {
        @Nullable NodeId partner = lease.partner;
        if (partner == null || !workers.active().contains(partner)) {
            lease.partner = sender.orElse(null);
            lease.checkAt = leases.now() + (sender.isPresent() ? CONFIRM : RETRY).toMillis();
        }
    }

    /// Records that this worker has not always been the only one.
    void metPartner() {
        hadPartner = true;
    }

    /// Completes a `put`. It is taken back if there are other workers, and they refuse.
    Reply makeSecond(Lease lease) throws InterruptedException {
        Reply reply = copy(lease);
        if (reply.status() == Status.REFUSED) {
            leases.drop(lease);
        }
        return reply.status() == Status.ABSENT ? Reply.of(Status.KEPT) : reply;
    }

    void connectionsChanged(NodeId peer) {
        if (!leases.all().isEmpty()) {
            reconnected.add(peer);
        }
    }

    void repair() throws InterruptedException {
        Set<NodeId> changed = Set.copyOf(reconnected);
        reconnected.removeAll(changed);
        List<NodeId> active = workers.active();
        boolean isAlone = active.stream().allMatch(workers.self()::equals);
        for (Lease lease : leases.all()) {
            @Nullable NodeId partner = lease.partner;
            boolean isInDoubt = partner != null && (changed.contains(partner) || !active.contains(partner));
            if (lease.isKept && (isInDoubt || (!isAlone && lease.checkAt <= leases.now()))) {
                Reply reply = copy(lease);
                if (reply.status() == Status.REFUSED && partner != null) {
                    LOG.warn("HYP-SHARE-002 {} has only one copy left: {}", lease.key, reply.text());
                } else if (reply.status() == Status.DAMAGED) {
                    check(lease);
                }
            }
        }
    }

    /// Sends away what no other worker keeps.
    void handOver() throws InterruptedException {
        long begun = leases.now();
        int lost = 0;
        for (Lease lease : leases.all()) {
            if (lease.isKept
                    && leases.now() - begun < HAND_OVER_MAX.toMillis()
                    && !handOver(lease, begun + SUCCESSOR_WAIT.toMillis())) {
                lost++;
            }
        }
        if (lost > 0) {
            LOG.info("node {} leaves, and no other worker has taken {} of its shared values", workers.self(), lost);
        }
    }

    /// Returns false if the value lives and no worker has taken it.
    private boolean handOver(Lease lease, long until) throws InterruptedException {
        while (true) {
            boolean isLastTry = leases.now() >= until || !expectsWorker(); // first, or one could join unnoticed
            Status status = copy(lease).status();
            if (status != Status.ABSENT || isLastTry) {
                return status == Status.KEPT || status == Status.CLOSED;
            }
            Thread.sleep(PAUSE);
        }
    }

    /// A deployment stops this worker as soon as the previous one is ready, which may be before the two have met.
    private boolean expectsWorker() {
        return workers.isAnyJoining() || (hadPartner && (workers.isAnyConnecting() || workers.hasClient()));
    }

    /// Offers a value to the partner, or else to the next worker that takes it.
    private Reply copy(Lease lease) throws InterruptedException {
        List<NodeId> candidates = new ArrayList<>(workers.othersFor(lease.key.id()));
        @Nullable NodeId partner = lease.partner;
        if (partner != null && candidates.remove(partner)) {
            candidates.addFirst(partner);
        }
        Offer offer = new Offer(lease.key.text(), lease.info(leases.now()).remaining(), Optional.of(lease.owner));
        lease.partner = null;
        try {
            Upload.Result result = new Upload(workers, offer, lease.key.bytes(), pieces(lease)).toFirstOf(candidates);
            result.keeper().ifPresent(keeper -> {
                lease.partner = keeper;
                metPartner();
            });
            if (result.reply().status() == Status.CLOSED) {
                leases.end(lease.key);
            }
            return result.reply();
        } catch (IOException e) {
            return Reply.of(Status.DAMAGED);
        } finally {
            Duration retry =
                    candidates.isEmpty() ? Duration.ZERO : RETRY; // the first worker that comes gets it at once
            lease.checkAt = leases.now() + (lease.partner == null ? retry : CONFIRM).toMillis();
        }
    }

    // ---- damage

    /// Checks a copy, and replaces it if it is damaged and kept.
    void check(Lease lease) throws InterruptedException {
        if (!isWhole(lease)) {
            try {
                dropDamaged(lease);
                if (lease.isKept) {
                    inherit(lease, fetcher.fetch(lease.key));
                }
            } catch (SharedValueException e) {
                LOG.warn("{}", e.getMessage());
            }
        }
    }

    boolean isWhole(Lease lease) {
        try {
            Digest found = Digest.onlyChecksum().addRest(files.path(lease.key.digest()));
            return found.bytes() == lease.key.bytes() && found.checksum() == lease.checksum;
        } catch (IOException e) {
            return false;
        }
    }

    void dropDamaged(Lease lease) {
        if (leases.drop(lease)) {
            damaged.increment();
            LOG.warn(
                    "HYP-SHARE-005 the copy of {} on node {} was changed or deleted; it is fetched again",
                    lease.key,
                    workers.self());
        }
    }

    /// Gives a new copy the duties of a damaged one.
    void inherit(Lease before, Lease fetched) {
        try {
            if (before.isKept) {
                leases.keep(fetched);
                keptWith(fetched, Optional.ofNullable(before.partner));
            }
        } catch (Refusal e) {
            // It stays spare, and the partner finds another worker.
        }
    }
}
