package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.internal.IdleThreads;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.PatientStore;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The caller's part in files that its callee reads from a bucket, or writes there: signs addresses for the files of
/// that callee's calls alone, and takes over the results. Thread safe.
final class BucketOffers {
    private static final Logger LOG = NodeLog.of(BucketOffers.class);

    /// Each waits for the store.
    private static final int RESULTS_AT_ONCE = 4;

    private final FileCarrier.Wire wire;
    private final BucketResults results;

    /// Takes all messages in their order.
    private final Executor thread;

    private final Executor waiting;
    private boolean hasSentRoots;

    /// Files that travel end with the same messages, and should start no thread here.
    private volatile boolean isUsed;

    // Only for the thread.
    private final Map<Long, Runnable> downloads = new HashMap<>();
    private final Map<Long, IncomingObject> uploads = new HashMap<>();

    @FunctionalInterface
    private interface Signing {
        URI sign() throws IOException;
    }

    BucketOffers(FileCarrier.Wire wire, BucketResults results) {
        this.wire = wire;
        this.results = results;
        this.thread = IdleThreads.serial("hypha-files-addresses-for-" + wire.peer());
        this.waiting = IdleThreads.pool("hypha-files-objects-of-" + wire.peer(), RESULTS_AT_ONCE);
    }

    /// @param call empty if the callee does not have it
    void sign(FileMessage.Sign request, Optional<FileCarrier.Spawned> call) {
        isUsed = true;
        thread.execute(() -> {
            long transfer = request.transfer();
            @Nullable
            StoredObject object = call.flatMap(it -> it.object(request.key())).orElse(null);
            if (object == null) {
                send(FileMessage.Address.none(transfer, 0));
                return;
            }
            downloads.computeIfAbsent(transfer, _ -> call.orElseThrow().travels());
            answer(transfer, () -> PatientStore.store().signGet(object.path()), object.size(), object.etag());
        });
    }

    /// @param call empty if the callee does not have it
    void sign(FileMessage.Upload request, Optional<FileCarrier.Spawned> call) {
        isUsed = true;
        thread.execute(() -> {
            long transfer = request.transfer();
            if (call.isEmpty()
                    || request.bytes() < 0
                    || request.bytes() > request.file().bytes()) {
                send(FileMessage.Address.none(transfer, 0));
                return;
            }
            if (!uploads.containsKey(transfer)) {
                results.newPath().ifPresent(path -> uploads.put(transfer, new IncomingObject(request, results, path)));
            }
            @Nullable IncomingObject result = uploads.get(transfer);
            if (result == null) {
                send(FileMessage.Address.none(transfer, FileMessage.Address.NEVER));
            } else {
                waiting.execute(() -> answer(transfer, () -> result.sign(request.part()), result.partBytes, ""));
            }
        });
    }

    private void answer(long transfer, Signing signing, long bytes, String etag) {
        boolean isSent = false;
        try {
            send(transfer, signing.sign(), bytes, etag);
            isSent = true;
        } catch (IOException e) {
            LOG.debug("no address can be signed for node {}: {}", wire.peer(), e.getMessage());
        } finally {
            if (!isSent) {
                send(FileMessage.Address.none(transfer, 0));
            }
        }
    }

    private synchronized void send(long transfer, URI address, long bytes, String etag) throws IOException {
        String roots = hasSentRoots ? "" : PatientStore.store().trustedRoots();
        hasSentRoots = true;
        send(new FileMessage.Address(transfer, address.toASCIIString(), bytes, etag, roots));
    }

    private void send(FileMessage message) {
        wire.send(message::write, () -> {});
    }

    /// @param calls finds a call that the callee has
    void take(FileMessage.Uploaded uploaded, LongFunction<Optional<FileCarrier.Spawned>> calls) {
        thread.execute(() -> {
            @Nullable IncomingObject result = uploads.remove(uploaded.transfer());
            if (result == null) {
                send(new FileMessage.Stop(uploaded.transfer(), ""));
            } else {
                waiting.execute(() -> take(uploaded, result, calls));
            }
        });
    }

    private void take(
            FileMessage.Uploaded uploaded, IncomingObject result, LongFunction<Optional<FileCarrier.Spawned>> calls) {
        FileMessage answer = new FileMessage.Stop(uploaded.transfer(), "");
        try {
            FileCarrier.Received file = result.end(uploaded.etags());
            Optional<FileCarrier.Spawned> call = calls.apply(result.first.task());
            if (call.isPresent()) {
                call.get().received(result.first.file(), file);
                answer = new FileMessage.Done(uploaded.transfer());
            }
        } catch (IOException e) {
            answer = new FileMessage.Stop(uploaded.transfer(), String.valueOf(e.getMessage()));
        } finally {
            if (answer instanceof FileMessage.Stop) {
                result.abandon();
            }
            send(answer);
        }
    }

    /// Takes a message by which the callee may end one of its transfers.
    void ended(long transfer) {
        if (isUsed) {
            thread.execute(() -> end(transfer));
        }
    }

    private void end(long transfer) {
        Optional.ofNullable(downloads.remove(transfer)).ifPresent(Runnable::run);
        Optional.ofNullable(uploads.remove(transfer)).ifPresent(IncomingObject::abandon);
    }

    void close() {
        if (isUsed) {
            thread.execute(() -> {
                List.copyOf(downloads.keySet()).forEach(this::end);
                List.copyOf(uploads.keySet()).forEach(this::end);
            });
        }
    }
}
