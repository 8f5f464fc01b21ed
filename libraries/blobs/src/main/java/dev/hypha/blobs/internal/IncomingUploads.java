package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.blobs.internal.Reply.Status;
import dev.hypha.blobs.internal.transfer.Pieces;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Receives the blobs that this worker is asked to keep. Thread safe.
final class IncomingUploads {
    /// After this time without a piece, the sender has given up.
    private static final Duration SILENCE_MAX = Pieces.TIMEOUT.multipliedBy(2);

    /// @param partner the sender, if it keeps the value too
    private record Open(DraftValue draft, Duration lifetime, Optional<NodeId> partner, AtomicLong heardAt) {}

    private final NodeId self;
    private final BlobFiles files;
    private final Leases leases;
    private final Copies copies;
    private final LongAdder received;
    private final Map<String, Open> open = new ConcurrentHashMap<>();

    IncomingUploads(NodeId self, BlobFiles files, Leases leases, Copies copies, LongAdder received) {
        this.self = self;
        this.files = files;
        this.leases = leases;
        this.copies = copies;
        this.received = received;
    }

    /// A blob is sent even if the worker has it for another share, because knowing its hash is no right to read it.
    ///
    /// @param ownChecksum present if this node is sharing the blob just now
    Reply begin(Offer offer, TaskContext task, Optional<Long> ownChecksum) {
        ValueKey key = ValueKey.parse(offer.key());
        Optional<String> keptFor = offer.keptFor().filter(_ -> isWorker(task));
        Optional<NodeId> partner = keptFor.map(_ -> task.caller());
        offer.keptFor().ifPresent(_ -> copies.metPartner()); // also one that this node does not know yet
        @Nullable Lease known = leases.find(offer.key());
        try {
            if (leases.hasEnded(key)) {
                return Reply.of(Status.CLOSED);
            } else if (known != null) {
                leases.keep(known);
                copies.keptWith(known, partner);
                return Reply.of(Status.KEPT);
            }
            DraftValue draft = leases.begin(key, keptFor.orElseGet(() -> ownerOf(task)), true);
            ownChecksum.filter(_ -> task.caller().equals(self)).ifPresent(draft.content()::expectChecksum);
            String id = UUID.randomUUID().toString();
            open.put(id, new Open(draft, offer.lifetime(), partner, new AtomicLong(leases.now())));
            return new Reply(Status.GO_ON, id);
        } catch (Refusal e) {
            return refusing(e.reason());
        }
    }

    /// Only a worker may name another owner. A caller that this node does not know yet is a worker with its own quota.
    private static boolean isWorker(TaskContext task) {
        return task.runtime().nodes().stream()
                .anyMatch(each -> each.runsCalls() && each.id().equals(task.caller()));
    }

    /// The identity of a certificate outlasts restarts. Without one there is only the name.
    private static String ownerOf(TaskContext task) {
        return task.callerIdentities().reversed().stream()
                .limit(1)
                .filter(identity -> identity.startsWith("spiffe:"))
                .findAny()
                .orElse(task.caller().name());
    }

    Reply write(String id, long offset, byte[] piece) {
        @Nullable Open upload = open.get(id);
        if (upload == null) {
            return forgotten();
        }
        upload.heardAt.set(leases.now());
        try {
            upload.draft.content().write(offset, piece);
            received.add(piece.length);
            return Reply.of(Status.GO_ON);
        } catch (IOException e) {
            discard(id);
            return refusing(files.trouble(e));
        }
    }

    Reply finish(String id) throws InterruptedException {
        @Nullable Open upload = open.remove(id);
        if (upload == null) {
            return forgotten();
        }
        try {
            if (!upload.draft.content().seal()) {
                leases.discard(upload.draft);
                return Reply.of(Status.DAMAGED);
            }
            Optional<Lease> lease = leases.commit(upload.draft, upload.lifetime);
            if (lease.isEmpty()) {
                return Reply.of(Status.CLOSED);
            } else if (upload.partner.isEmpty()) {
                return copies.makeSecond(lease.get());
            }
            copies.keptWith(lease.get(), upload.partner);
            return Reply.of(Status.KEPT);
        } catch (IOException e) {
            leases.discard(upload.draft);
            return refusing(files.trouble(e));
        } catch (Refusal e) {
            return refusing(e.reason());
        }
    }

    void discardSilent() {
        open.forEach((id, upload) -> {
            if (leases.now() - upload.heardAt.get() > SILENCE_MAX.toMillis()) {
                discard(id);
            }
        });
    }

    private void discard(String id) {
        Optional.ofNullable(open.remove(id)).ifPresent(upload -> leases.discard(upload.draft));
    }

    private Reply refusing(String why) {
        return new Reply(Status.REFUSED, "node " + self + " " + why);
    }

    private Reply forgotten() {
        return new Reply(Status.ABSENT, "node " + self + " has lost the upload; try again");
    }
}
