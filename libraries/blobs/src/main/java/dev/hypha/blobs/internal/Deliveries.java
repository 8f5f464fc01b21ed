package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.DeliveryMessage.Kind;
import dev.hypha.blobs.internal.Reply.Status;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Brings values from this client to the workers that ask by [DeliveryRequests]. It sends what it has shared itself
/// from the original, and fetches any other value once. Thread safe.
final class Deliveries {
    /// They share one uplink, on which the pieces of many would all miss their deadlines.
    private static final int AT_ONCE = 2;

    private record Delivery(NodeId worker, String key) {}

    private final NodeBridge node;
    private final Workers workers;
    private final OwnedShares shares;
    private final BlobFiles files;
    private final Leases leases;
    private final Fetcher fetcher;
    private final Set<Delivery> open = ConcurrentHashMap.newKeySet();
    private final Semaphore turns = new Semaphore(AT_ONCE, true);
    private final Lock fetching = new ReentrantLock();

    Deliveries(NodeBridge node, OwnedShares shares, BlobFiles files, Leases leases, Fetcher fetcher) {
        this.node = node;
        this.workers = new Workers(node);
        this.shares = shares;
        this.files = files;
        this.leases = leases;
        this.fetcher = fetcher;
    }

    /// Called on an event loop.
    void wanted(NodeId worker, String key) {
        Delivery delivery = new Delivery(worker, key);
        if (!node.isPartialMesh()) {
            answer(delivery, Kind.FAILED, "it is not set to a partial mesh");
            return;
        }
        answer(delivery, Kind.COMING, "");
        if (open.add(delivery)) {
            Thread.ofVirtual().name("hypha-blobs-deliver").start(() -> run(delivery));
        }
    }

    private void run(Delivery delivery) {
        turns.acquireUninterruptibly();
        try {
            Reply reply = deliver(delivery.worker, ValueKey.parse(delivery.key));
            if (reply.status() != Status.KEPT) {
                answer(delivery, Kind.FAILED, reply.status() == Status.DAMAGED ? "its copy is damaged" : reply.text());
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            answer(delivery, Kind.FAILED, e instanceof SharedValueException ? "it finds no copy" : e.toString());
        } finally {
            turns.release();
            open.remove(delivery);
        }
    }

    private Reply deliver(NodeId worker, ValueKey key) throws IOException, InterruptedException {
        try {
            Optional<Upload> original = shares.uploadOf(key);
            if (original.isPresent()) {
                Reply reply = send(original.get(), worker);
                if (reply.status() != Status.DAMAGED) {
                    return reply;
                }
            }
        } catch (IOException e) {
            // The program may change or delete a file after it has shared it.
        }
        Lease copy = copyOf(key);
        Offer offer = new Offer(key.text(), copy.info(leases.now()).remaining(), Optional.empty());
        return send(new Upload(workers, offer, key.bytes(), Pieces.of(files.path(key.digest()), key.bytes())), worker);
    }

    private Reply send(Upload upload, NodeId worker) throws IOException, InterruptedException {
        return upload.throughBreaks(() -> node.peersWithAbsent().containsKey(worker) ? List.of(worker) : List.of());
    }

    private Lease copyOf(ValueKey key) throws InterruptedException {
        fetching.lockInterruptibly();
        try {
            @Nullable Lease known = leases.find(key.text());
            return known != null ? known : fetcher.fetch(key);
        } finally {
            fetching.unlock();
        }
    }

    private void answer(Delivery delivery, Kind kind, String text) {
        var _ = node.send(BlobsLibrary.SECTION, delivery.worker, new DeliveryMessage(kind, delivery.key, text).bytes());
    }
}
