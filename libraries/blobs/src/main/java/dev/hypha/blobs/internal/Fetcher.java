package dev.hypha.blobs.internal;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.blobs.internal.transfer.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Gets a spare copy of a value from a worker that has one, or else through a client. Thread safe.
final class Fetcher {
    /// How long a search is repeated while a worker that may have the value does not answer.
    private static final Duration SEARCH = Duration.ofSeconds(3);

    /// How long a search is repeated after a connection has opened or closed. A new worker gets calls before it knows
    /// the other workers.
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private static final Duration SEARCH_MAX = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /// So many workers are asked first. Unless workers have come since, the value is on two of them.
    private static final int LIKELY = 3;

    private final Workers workers;
    private final BlobFiles files;
    private final Leases leases;
    private final DeliveryRequests clients;
    private final LongAdder received;
    private volatile long changedAt;

    Fetcher(Workers workers, BlobFiles files, Leases leases, DeliveryRequests clients, LongAdder received) {
        this.clients = clients;
        this.workers = workers;
        this.files = files;
        this.leases = leases;
        this.received = received;
        this.changedAt = leases.now(); // the service starts on first use, and has missed the changes before
    }

    void connectionsChanged() {
        changedAt = leases.now();
    }

    /// @throws SharedValueException if no worker has sent it, or this node has no room
    Lease fetch(ValueKey key) throws InterruptedException {
        long begun = leases.now();
        long firstBegun = begun;
        boolean hasAskedClients = false;
        List<String> ofClients = new ArrayList<>();
        while (!leases.hasEnded(key)) {
            List<String> troubles = new ArrayList<>();
            List<NodeId> others = workers.othersFor(key.id());
            int likely = Math.min(LIKELY, others.size());
            for (List<NodeId> group : List.of(others.subList(0, likely), others.subList(likely, others.size()))) {
                Optional<Lease> lease = fetchFrom(group, key, troubles);
                if (lease.isPresent()) {
                    return lease.get();
                }
            }
            // A worker that leaves may have sent it here meanwhile.
            @Nullable Lease arrived = leases.find(key.text());
            if (arrived != null) {
                return arrived;
            } else if (workers.isAnyAbsent()) {
                begun = leases.now();
            }
            // A client's uplink may be thin, so workers that are just connecting come first.
            if (!hasAskedClients && leases.now() - Math.min(firstBegun, changedAt) >= SEARCH.toMillis()) {
                hasAskedClients = true;
                Optional<Lease> delivered = clients.ask(key, ofClients);
                if (delivered.isPresent()) {
                    return delivered.get();
                }
            }
            if (!leases.hasEnded(key) && isOver(Duration.ofMillis(leases.now() - begun), troubles)) {
                troubles.addAll(ofClients);
                throw missing(key, troubles);
            }
            Thread.sleep(PAUSE);
        }
        throw new SharedValueException("HYP-SHARE-001 " + key
                + " has ended, because its share was closed; join the calls before you close it, or use keepFor");
    }

    private boolean isOver(Duration searching, List<String> troubles) {
        return !workers.isAnyAbsent()
                && searching.compareTo(patience(troubles)) >= 0
                && (troubles.isEmpty() || !workers.maySoonBeAbsent(searching));
    }

    /// How long a search may last as things stand.
    private Duration patience(List<String> troubles) {
        if (workers.isAnotherDraining() || leases.now() - changedAt < SETTLING.toMillis()) {
            return SEARCH_MAX;
        }
        return !troubles.isEmpty() || workers.isAnyConnecting() ? SEARCH : Duration.ZERO;
    }

    private SharedValueException missing(ValueKey key, List<String> troubles) {
        return new SharedValueException("HYP-SHARE-001 node " + workers.self() + " finds " + key + " on no worker"
                + (troubles.isEmpty() ? "" : " (" + String.join("; ", troubles) + ")")
                + ": its time is over, or all its copies are lost; share it again");
    }

    /// Tries the workers in the order in which they answer.
    private Optional<Lease> fetchFrom(List<NodeId> group, ValueKey key, List<String> troubles)
            throws InterruptedException {
        BlockingQueue<Map.Entry<NodeId, JoinHandle<Optional<LeaseInfo>>>> answered = new LinkedBlockingQueue<>();
        for (NodeId worker : group) {
            var handle =
                    workers.ask(worker, BlobFunctionsCalls.describe(key.text()).within(Workers.QUESTION));
            var _ = handle.asStage().whenComplete((_, _) -> answered.add(Map.entry(worker, handle)));
        }
        Optional<Lease> lease = Optional.empty();
        for (int left = group.size(); left > 0 && lease.isEmpty(); left--) {
            var answer = answered.take();
            switch (answer.getValue().outcome()) {
                case Outcome.Failed(var _, var failure) -> troubles.add(failure.message());
                case Outcome.Success(var copy) -> {
                    if (copy.isPresent()) {
                        lease = download(answer.getKey(), key, copy.get(), troubles);
                    }
                }
            }
        }
        return lease;
    }

    private Optional<Lease> download(NodeId worker, ValueKey key, LeaseInfo copy, List<String> troubles)
            throws InterruptedException {
        try {
            DraftValue draft = leases.begin(key, copy.owner(), false);
            boolean isWhole = false;
            try {
                isWhole = receive(worker, draft, troubles);
            } catch (IOException e) {
                throw new Refusal(files.trouble(e));
            } finally {
                if (!isWhole) {
                    leases.discard(draft);
                }
            }
            return isWhole ? leases.commit(draft, copy.remaining()) : Optional.empty();
        } catch (Refusal e) {
            throw new SharedValueException(
                    "HYP-SHARE-002 " + key + " cannot be fetched: node " + workers.self() + " " + e.reason());
        }
    }

    private boolean receive(NodeId worker, DraftValue draft, List<String> troubles)
            throws IOException, InterruptedException {
        String key = draft.key().text();
        Deque<JoinHandle<byte[]>> asked = new ArrayDeque<>();
        try {
            for (long offset = 0, next = 0; offset < draft.key().bytes(); offset += Pieces.BYTES) {
                for (; next < draft.key().bytes() && asked.size() < Pieces.WINDOW; next += Pieces.BYTES) {
                    asked.add(workers.ask(
                            worker, BlobFunctionsCalls.read(key, next).within(Pieces.TIMEOUT)));
                }
                Outcome<byte[]> outcome = asked.remove().outcome();
                if (outcome instanceof Outcome.Failed(var _, var failure)) {
                    troubles.add(failure.message());
                    return false;
                }
                byte[] piece = outcome.orThrow();
                if (piece.length == 0) {
                    break;
                }
                draft.content().write(offset, piece);
                received.add(piece.length);
            }
        } finally {
            asked.forEach(JoinHandle::cancel);
        }
        if (draft.content().seal()) {
            return true;
        }
        troubles.add("the copy of node " + worker + " is damaged or gone");
        var _ = workers.ask(worker, BlobFunctionsCalls.check(key).within(Workers.QUESTION));
        return false;
    }
}
