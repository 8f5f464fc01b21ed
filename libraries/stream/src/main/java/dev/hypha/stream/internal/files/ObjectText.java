package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.text.TextInput;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The text of one version of an object. It keeps the bytes of the last read; any other offset means a new request,
/// and in a packed object unpacking from the start. Not thread safe.
final class ObjectText implements OpenFile {
    private static final int MAGIC_BYTES = 16;
    private static final int SKIPPED_BYTES = 1 << 16;

    private final ObjectStore store;
    private final StoredObject object;
    private @Nullable InputStream in;
    private boolean isKnownPlain;
    private byte[] window = {};
    private long windowStart;

    ObjectText(ObjectStore store, StoredObject object) {
        this.store = store;
        this.object = object;
    }

    /// Throws a [dev.hypha.text.TextException] where a packed object is damaged.
    @Override
    public byte[] read(long from, long to) throws IOException {
        try {
            InputStream text = in == null || from < windowStart || (isKnownPlain && from > end()) ? open(from) : in;
            while (end() < from) {
                windowStart = end();
                window = text.readNBytes((int) Math.min(SKIPPED_BYTES, from - windowStart));
                if (window.length == 0) {
                    return window;
                }
            }
            int start = (int) (from - windowStart);
            int kept = window.length - start;
            byte[] bytes = Arrays.copyOfRange(window, start, start + Math.toIntExact(to - from));
            if (kept >= bytes.length) {
                return bytes;
            }
            int length = kept + text.readNBytes(bytes, kept, bytes.length - kept);
            window = length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
            windowStart = from;
            return window;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private long end() {
        return windowStart + window.length;
    }

    private InputStream open(long from) throws IOException {
        close();
        window = new byte[0];
        windowStart = isKnownPlain ? from : 0;
        PushbackInputStream raw = new PushbackInputStream(store.open(object, windowStart), MAGIC_BYTES);
        in = raw;
        if (!isKnownPlain) {
            byte[] first = raw.readNBytes(MAGIC_BYTES);
            raw.unread(first);
            isKnownPlain = !TextInput.isPacked(first);
            in = isKnownPlain ? raw : TextInput.unpack("the object", new Unchecked(raw));
        }
        return in;
    }

    /// That of the object, which is less than that of its text if it is packed.
    @Override
    public long size() {
        return object.size();
    }

    @Override
    public void close() throws IOException {
        if (in != null) {
            in.close();
            in = null;
        }
    }

    /// Keeps a failure of the network from being taken for damage.
    private static final class Unchecked extends FilterInputStream {
        Unchecked(InputStream in) {
            super(in);
        }

        @Override
        public int read() {
            try {
                return in.read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public int read(byte[] bytes, int from, int length) {
            try {
                return in.read(bytes, from, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
