package dev.hypha.blobs.internal;

import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.Reply.Status;
import dev.hypha.blobs.internal.transfer.Pieces;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.OnceLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Creates the shares of this node, and renews them while they are open. Thread safe.
public final class OwnedShares {
    private static final int RENEWALS_IN_GRACE = 10;
    private static final int CLAIMS_OF_CALL = 1000;
    private static final int FIRST_BYTES = 1 << 12;
    private static final Duration WORKER_WAIT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Workers workers;
    private final CallHost calls;
    private final Leases leases;
    private final Duration grace;
    private final Set<Claim> open = ConcurrentHashMap.newKeySet();

    /// Of the values that are on their way to a first worker, by their keys.
    private final Map<String, Long> checksums = new ConcurrentHashMap<>();
    private final Originals originals;
    private final OnceLog warnings = new OnceLog(OwnedShares.class);
    /// Keeps a renewal from arriving after the time that `keepFor` has set.
    private final Lock renewing = new ReentrantLock();

    OwnedShares(NodeBridge node, BlobFiles files, Leases leases, Duration grace) {
        this.workers = new Workers(node);
        this.calls = node.calls();
        this.originals = new Originals(
                files, node.isPartialMesh() && !node.runtime().self().runsCalls());
        this.leases = leases;
        this.grace = grace;
    }

    Duration renewalPeriod() {
        return grace.dividedBy(RENEWALS_IN_GRACE);
    }

    private Duration lifetime() {
        return grace.plus(renewalPeriod());
    }

    /// Shares a value.
    public OpenShare put(Object value) throws InterruptedException {
        WireWriter out = new WireWriter(calls.values(), ByteBuffer.allocate(FIRST_BYTES));
        out.writeValue(value);
        ByteBuffer content = out.buffer().flip();
        try {
            return share(new Digest().add(content), Optional.empty(), Pieces.of(content), _ -> {});
        } catch (IOException e) {
            throw new UncheckedIOException("HYP-SHARE-005 " + e.getMessage(), e);
        }
    }

    /// Shares the content of a file.
    public OpenShare file(Path file, Consumer<Progress> progress) throws IOException, InterruptedException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file; pack a folder into one, or save a pipe's content");
        }
        Digest content = new Digest().addRest(file);
        return share(content, Optional.of(file), Pieces.of(file, content.bytes()), progress);
    }

    private OpenShare share(Digest content, Optional<Path> file, Pieces pieces, Consumer<Progress> progress)
            throws IOException, InterruptedException {
        String secret = UUID.randomUUID().toString();
        ValueKey key = ValueKey.of(secret, content.text(), content.bytes(), file.isPresent());
        OpenShare share = new OpenShare(this, key, secret);
        open.add(share.claim()); // the first copy needs renewals while the second one is made
        checksums.put(key.text(), content.checksum());
        boolean isKept = false;
        try {
            Reply reply = upload(key, offset -> {
                        byte[] piece = pieces.read(offset);
                        progress.accept(new Progress(offset + piece.length, content.bytes(), "uploading"));
                        return piece;
                    })
                    .throughBreaks(() -> awaitWorkers(key));
            if (reply.status() == Status.DAMAGED) {
                throw new IOException(
                        "the bytes of " + key + " have changed on their way; share a file after it is complete");
            } else if (reply.status() != Status.KEPT) {
                throw new SharedValueException("HYP-SHARE-002 " + key + " cannot be stored: " + reply.text());
            }
            isKept = true;
            originals.add(key, pieces, file);
            warnIfLeftOpen(share);
            return share;
        } finally {
            checksums.remove(key.text());
            if (!isKept) {
                share.close();
            }
        }
    }

    private Upload upload(ValueKey key, Pieces pieces) {
        return new Upload(workers, new Offer(key.text(), lifetime(), Optional.empty()), key.bytes(), pieces);
    }

    /// Another upload of an open share, if its original is still known.
    Optional<Upload> uploadOf(ValueKey key) {
        return originals.find(key).map(pieces -> upload(key, pieces));
    }

    Optional<Long> checksumOf(String key) {
        return Optional.ofNullable(checksums.get(key));
    }

    private void warnIfLeftOpen(OpenShare share) {
        @Nullable String function = calls.currentFunction().orElse(null);
        if (function == null) {
            return;
        }
        var _ = calls.whenCallEnds(() -> {
            if (open.contains(share.claim())) {
                warnings.warn(
                        function,
                        "HYP-SHARE-007 " + function + " has ended and left " + share + " open. It stays while node "
                                + workers.self() + " runs, even without a caller, and ends " + Durations.text(grace)
                                + " after that node leaves; call keepFor before you return its reference");
            }
        });
    }

    /// This node comes first, which spares a transfer.
    private List<NodeId> awaitWorkers(ValueKey key) throws InterruptedException {
        long patience =
                Math.max(WORKER_WAIT.toMillis(), workers.replacementWait().toMillis());
        long until = leases.now() + patience;
        while (workers.active().isEmpty() && leases.now() < until) {
            until = workers.isAnyAbsent() ? leases.now() + patience : until;
            Thread.sleep(PAUSE);
        }
        return workers.activeFor(key.id()).stream()
                .sorted(Comparator.comparing(each -> !each.equals(workers.self())))
                .toList();
    }

    void renew() throws InterruptedException {
        renewing.lockInterruptibly();
        try {
            for (List<Claim> some :
                    open.stream().gather(Gatherers.windowFixed(CLAIMS_OF_CALL)).toList()) {
                var _ = workers.askAll(BlobFunctionsCalls.renew(some, lifetime()));
            }
        } finally {
            renewing.unlock();
        }
    }

    /// Returns whether a worker has the value.
    boolean keepFor(Claim claim, Duration time) throws InterruptedException {
        renewing.lockInterruptibly();
        try {
            boolean isKept = workers.askAll(BlobFunctionsCalls.renew(List.of(claim), time)).values().stream()
                    .anyMatch(answer -> answer instanceof Outcome.Success(var found) && found > 0);
            if (isKept) {
                open.remove(claim);
                originals.remove(claim.key());
            }
            return isKept;
        } finally {
            renewing.unlock();
        }
    }

    /// A worker that misses this drops its copy when the time is over.
    void close(Claim claim) {
        if (!open.remove(claim)) {
            return;
        }
        originals.remove(claim.key());
        leases.end(ValueKey.parse(claim.key()));
        try {
            var _ = workers.askAll(BlobFunctionsCalls.renew(List.of(claim), Duration.ZERO));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the calls are on their way
        } catch (IllegalStateException e) {
            // The runtime is closed.
        }
    }
}
