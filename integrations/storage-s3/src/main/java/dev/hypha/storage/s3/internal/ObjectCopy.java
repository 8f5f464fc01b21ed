package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Copies one version of an object within its store. Amazon's S3 copies up to 5 GB in one request, and a store may
/// be silent until it has done so. So large objects go in parts, side by side.
record ObjectCopy(S3Store store, StoredObject from, ObjectPath to) {
    private static final int PART_BYTES = Thresholds.of(64 << 20, 9 << 20);

    void make() throws IOException {
        long partBytes = ObjectStore.partBytes(from.size(), PART_BYTES);
        // SeaweedFS compares the condition with another ETag than it shows, if the source has parts.
        if (from.size() <= partBytes && copyWhole()) {
            return;
        }
        checkSource();
        ObjectStore.Upload upload = store.begin(to);
        try {
            var _ = store.completeChecked(withParts(upload, partBytes), from.size());
        } catch (IOException e) {
            store.abort(upload);
            throw e;
        }
    }

    private boolean copyWhole() throws IOException {
        return send(() -> store.client.copyObject(
                        it -> it.sourceBucket(from.path().bucket())
                                .sourceKey(from.path().key())
                                .copySourceIfMatch(S3Store.quoted(from.etag()))
                                .destinationBucket(to.bucket())
                                .destinationKey(to.key())))
                .isPresent();
    }

    /// The parts need no condition, as nobody sees them before the source is checked.
    private ObjectStore.Upload withParts(ObjectStore.Upload upload, long partBytes) throws IOException {
        Map<Integer, String> etags = new ConcurrentSkipListMap<>();
        int parts = (int) Math.ceilDiv(from.size(), partBytes);
        Parallel.forEach(
                IntStream.rangeClosed(1, parts).boxed().toList(),
                part -> etags.put(part, copyPart(upload, part, partBytes)));
        checkSource();
        return new ObjectStore.Upload(to, upload.id(), List.copyOf(etags.values()));
    }

    private String copyPart(ObjectStore.Upload upload, int part, long partBytes) throws IOException {
        long last = Math.min(part * partBytes, from.size()) - 1;
        return send(() -> store.client.uploadPartCopy(
                        it -> it.sourceBucket(from.path().bucket())
                                .sourceKey(from.path().key())
                                .copySourceRange("bytes=" + (part - 1) * partBytes + "-" + last)
                                .destinationBucket(to.bucket())
                                .destinationKey(to.key())
                                .uploadId(upload.id())
                                .partNumber(part)))
                .orElseThrow(this::changed)
                .copyPartResult()
                .eTag();
    }

    private <T> Optional<T> send(Supplier<T> request) throws IOException {
        return store.send("PutObject", to, request, Failures.MISSING, Failures.OTHER_VERSION);
    }

    private void checkSource() throws IOException {
        if (!store.stat(from.path()).equals(Optional.of(from))) {
            throw changed();
        }
    }

    private ObjectStoreException changed() {
        return ObjectStoreException.Kind.CHANGED.because(
                from.path() + " was replaced or deleted before it was saved as " + to + "; run the program again");
    }
}
