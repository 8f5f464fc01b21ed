package dev.hypha.spi.internal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Moves the content of objects through this process, with the [PatientStore].
public final class ObjectTransfers {
    /// Each is in the heap. Stores take no smaller parts than 5 MiB.
    private static final int PART_BYTES = Thresholds.of(16 << 20, 9 << 20);

    private ObjectTransfers() {}

    public static InputStream open(StoredObject object) throws IOException {
        return new FilterInputStream(PatientStore.store().open(object, 0)) {
            @Override
            public int read() throws IOException {
                return PatientStore.ask(_ -> in.read());
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                return PatientStore.ask(_ -> in.read(bytes, from, length));
            }
        };
    }

    static void download(StoredObject object, Path file) throws IOException {
        try (InputStream in = open(object)) {
            Files.copy(in, file);
        }
    }

    /// The object appears whole or not at all.
    static void upload(FileTree.Entry file, ObjectPath target) throws IOException {
        int partBytes = Math.toIntExact(ObjectStore.partBytes(file.bytes(), PART_BYTES));
        try (InputStream in = Files.newInputStream(file.path())) {
            byte[] first = in.readNBytes(partBytes);
            if (first.length < partBytes) {
                PatientStore.change(store -> store.save(target, first));
            } else {
                uploadInParts(first, in, target);
            }
        }
    }

    private static void uploadInParts(byte[] part, InputStream rest, ObjectPath target) throws IOException {
        ObjectStore.Upload upload = PatientStore.ask(store -> store.begin(target));
        try {
            long bytes = 0;
            for (int length = part.length; length > 0; length = rest.readNBytes(part, 0, part.length)) {
                upload = append(upload, part, length);
                bytes += length;
            }
            var _ = complete(upload, bytes);
        } catch (IOException e) {
            abort(upload, e);
            throw e;
        }
    }

    private static ObjectStore.Upload append(ObjectStore.Upload upload, byte[] part, int length) throws IOException {
        return PatientStore.ask(store -> store.append(upload, part, length));
    }

    /// Completes an upload, and returns its object.
    public static StoredObject complete(ObjectStore.Upload upload, long bytes) throws IOException {
        return PatientStore.ask(store -> store.completeChecked(upload, bytes));
    }

    private static void abort(ObjectStore.Upload upload, IOException cause) {
        try {
            PatientStore.store().abort(upload);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
