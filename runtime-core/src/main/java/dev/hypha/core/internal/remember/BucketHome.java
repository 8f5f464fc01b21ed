package dev.hypha.core.internal.remember;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.PatientStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Remembered results below a prefix of a bucket. Their pieces are those of the checkpoint store `s3`.
record BucketHome(ObjectPath prefix) implements ResultHome {
    @Override
    public ResultHome normalized() {
        return this;
    }

    /// The next listing shows it.
    @Override
    public boolean isGone() {
        return false;
    }

    @Override
    public Pieces pieces() {
        return new PiecesInBucket(CheckpointStores.open("s3", Map.of("path", prefix.toString())));
    }

    @Override
    public KeptFiles files(FileDigests digests) {
        return new KeptInBucket(prefix.resolve(KeptFiles.FOLDER));
    }

    @Override
    public String toString() {
        return prefix.toString();
    }

    private static final class PiecesInBucket implements Pieces {
        private static final int BATCH_SIZE = 16;

        private final CheckpointStore store;

        /// The results of neighbouring calls mostly lie in one piece.
        private Map<CheckpointKey, ByteBuffer> last = Map.of();

        PiecesInBucket(CheckpointStore store) {
            this.store = store;
        }

        @Override
        public CheckpointStore store() {
            return store;
        }

        @Override
        public int batchSize() {
            return BATCH_SIZE;
        }

        @Override
        public List<Long> changeTimes() {
            return List.of();
        }

        @Override
        public void save(CheckpointKey piece, ByteBuffer content) {
            patiently(() -> store.save(piece, content));
        }

        @Override
        public synchronized Optional<byte[]> load(CheckpointKey piece, int position, int length) {
            if (!last.containsKey(piece)) {
                patiently(() -> last = store.loadAll(List.of(piece)));
            }
            return Optional.ofNullable(last.get(piece))
                    .filter(content -> content.remaining() >= position + length)
                    .map(content -> {
                        byte[] bytes = new byte[length];
                        content.get(content.position() + position, bytes);
                        return bytes;
                    });
        }

        private void patiently(Runnable request) {
            try {
                PatientStore.change(_ -> {
                    try {
                        request.run();
                    } catch (CheckpointException e) {
                        if (e.getCause() instanceof ObjectStoreException cause) {
                            throw cause;
                        }
                        throw e;
                    }
                });
            } catch (IOException e) {
                throw new CheckpointException(
                        CheckpointException.Kind.UNAVAILABLE, "the store " + store + " cannot be used", e);
            }
        }
    }
}
