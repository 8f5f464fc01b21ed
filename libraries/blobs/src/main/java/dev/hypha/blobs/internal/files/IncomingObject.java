package dev.hypha.blobs.internal.files;

import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.internal.ObjectFile;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectTransfers;
import dev.hypha.spi.internal.PatientStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A file of a result that a callee writes to its caller's bucket. Thread safe, and only [#abandon] does not block.
final class IncomingObject {
    /// A broken request repeats only its part. Stores take no smaller parts than 5 MiB.
    private static final int PART_BYTES = Thresholds.of(64 << 20, 9 << 20);

    final FileMessage.Upload first;
    final long partBytes;
    private final BucketResults results;
    private final ObjectPath path;
    private volatile ObjectStore.@Nullable Upload upload;
    private volatile boolean isAbandoned;

    IncomingObject(FileMessage.Upload first, BucketResults results, ObjectPath path) {
        this.first = first;
        this.partBytes = ObjectStore.partBytes(first.bytes(), PART_BYTES);
        this.results = results;
        this.path = path;
    }

    private boolean hasParts() {
        return first.bytes() > partBytes;
    }

    synchronized URI sign(int part) throws IOException {
        ObjectFile.checkName(first.file().name());
        if (part < 1 || part > Math.max(1, Math.ceilDiv(first.bytes(), partBytes))) {
            throw new IOException("it has no part " + part);
        } else if (!hasParts()) {
            return PatientStore.store().signPut(path);
        }
        ObjectStore.@Nullable Upload begun = upload;
        if (begun == null) {
            begun = PatientStore.ask(store -> store.begin(path));
            upload = begun;
            if (isAbandoned) {
                abandon();
            }
        }
        return PatientStore.store().signPut(begun, part);
    }

    /// Makes sure that the store has it.
    synchronized FileCarrier.Received end(List<String> etags) throws IOException {
        ObjectStore.@Nullable Upload begun = upload;
        StoredObject object = begun == null
                ? PatientStore.ask(store -> store.stat(path))
                        .filter(found -> found.size() == first.bytes())
                        .orElseThrow(() -> new IOException("its store does not have it"))
                : ObjectTransfers.complete(new ObjectStore.Upload(path, begun.id(), etags), first.bytes());
        results.uploadHasEnded(path);
        BucketResults owner = results; // so that the result does not keep its transfer in memory
        ObjectFile file = new ObjectFile(object, first.file().name(), () -> owner.discard(object.path()));
        return new FileCarrier.Received(file, file::delete);
    }

    void abandon() {
        isAbandoned = true;
        Optional.ofNullable(upload).ifPresent(results::abort);
        results.discard(path);
        results.uploadHasEnded(path);
    }
}
