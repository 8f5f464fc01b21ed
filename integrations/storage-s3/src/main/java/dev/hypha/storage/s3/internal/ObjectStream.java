package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;

/// One version of an object. After a broken or stalled connection it asks for the rest. Not thread safe.
final class ObjectStream extends InputStream {
    private final S3Store store;
    private final StoredObject object;
    private long offset;
    private @Nullable ResponseInputStream<?> body;

    ObjectStream(S3Store store, StoredObject object, long offset) {
        this.store = store;
        this.object = object;
        this.offset = offset;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        for (int attempt = 1; offset < object.size(); attempt++) {
            if (body == null) {
                body = store.rest(object, offset);
            }
            try {
                int count = body.read(bytes, from, length);
                if (count < 0) {
                    throw new IOException("the answer ends at byte " + offset);
                }
                offset += count;
                return count;
            } catch (IOException | SdkException e) {
                close();
                if (attempt == Clients.ATTEMPTS || Thread.currentThread().isInterrupted()) {
                    throw store.failures.of("GetObject", object.path(), e);
                }
            }
        }
        return -1;
    }

    /// Closing an unfinished body would download its rest.
    @Override
    public void close() throws IOException {
        ResponseInputStream<?> open = body;
        body = null;
        if (open != null && offset < object.size()) {
            open.abort();
        } else if (open != null) {
            open.close();
        }
    }
}
