package dev.hypha.spi.internal;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Writes an object of any size, with one part of it in memory. Nothing is visible before [#publish], and closing drops
/// what was neither published nor taken as a draft. Not thread safe.
public final class ObjectWriter extends OutputStream {
    private static final int PART_BYTES = 8 << 20;

    private final ObjectStore store;
    private final ObjectPath path;
    private byte[] part = {};
    private int size;
    private ObjectStore.@Nullable Upload upload;

    /// Sends nothing yet.
    public ObjectWriter(ObjectStore store, ObjectPath path) {
        this.store = store;
        this.path = path;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (size == PART_BYTES) {
                sendPart();
            }
            int some = Math.min(length - done, PART_BYTES - size);
            if (size + some > part.length) {
                part = Arrays.copyOf(part, Math.min(PART_BYTES, 2 * (size + some)));
            }
            System.arraycopy(bytes, from + done, part, size, some);
            size += some;
            done += some;
        }
    }

    private ObjectStore.Upload sendPart() throws IOException {
        if (upload == null) {
            upload = store.begin(path);
        }
        upload = store.append(upload, part, size);
        size = 0;
        return upload;
    }

    /// Whether it has more than one part.
    public boolean isLarge() {
        return upload != null;
    }

    /// Sends the rest, and returns an upload that the caller completes or aborts.
    public ObjectStore.Upload draft() throws IOException {
        ObjectStore.Upload whole = sendPart();
        upload = null;
        return whole;
    }

    /// Makes the object visible. No other writer may have its key.
    public void publish() throws IOException {
        if (upload == null) {
            store.save(path, Arrays.copyOf(part, size));
        } else if (!store.complete(sendPart()) && store.stat(path).isEmpty()) {
            throw ObjectStoreException.Kind.UNAVAILABLE.because("the store has dropped the upload of " + path);
        }
        upload = null;
    }

    @Override
    public void close() throws IOException {
        if (upload != null) {
            store.abort(upload);
            upload = null;
        }
    }
}
