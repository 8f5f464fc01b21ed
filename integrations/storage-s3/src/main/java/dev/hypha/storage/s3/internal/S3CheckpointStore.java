package dev.hypha.storage.s3.internal;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.spi.CheckpointStoreProvider;
import dev.hypha.checkpoint.spi.SealedPiece;
import dev.hypha.checkpoint.spi.SealedStore;
import dev.hypha.checkpoint.spi.StoreOptions;
import dev.hypha.spi.internal.ChargedStore;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Stores each piece as the object `PREFIX/SCOPE/=1/NUMBER=PART`. The 1 is the version of this layout; no scope has a
/// `=`, so a listing finds the pieces of one scope alone. Other objects below the prefix are ignored.
public final class S3CheckpointStore extends SealedStore implements ChargedStore {
    private static final String PIECES = "/=1";
    private static final Pattern NAME = Pattern.compile("([\\w./-]+)" + PIECES + "/([0-9]{1,19})=([\\w.-]{1,100})");

    private final ObjectStore store;
    private final ObjectPath top;

    /// Provides the store `s3`.
    public static final class Provider implements CheckpointStoreProvider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return "s3";
        }

        @Override
        public Set<String> options() {
            return Set.of("path");
        }

        @Override
        public Set<String> requiredOptions() {
            return options();
        }

        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public CheckpointStore open(Map<String, String> given) {
            StoreOptions options = new StoreOptions(name(), given);
            try {
                ObjectPath path = ObjectPath.parse(options.required("path", "such as s3://bucket/checkpoints"));
                return S3CheckpointStore.open(CurrentStore.store(), path);
            } catch (IllegalArgumentException e) {
                throw options.wrong("path", String.valueOf(e.getMessage()));
            } catch (IOException e) {
                throw ofOpening(e);
            }
        }
    }

    private S3CheckpointStore(ObjectStore store, ObjectPath top) {
        this.store = store;
        this.top = top;
    }

    static CheckpointStore open(ObjectStore store, ObjectPath top) {
        try {
            store.checkWriting(top);
            return new S3CheckpointStore(store, top);
        } catch (IOException e) {
            throw ofOpening(e);
        }
    }

    private static CheckpointException ofOpening(IOException cause) {
        boolean isRefused =
                cause instanceof ObjectStoreException known && known.kind() == ObjectStoreException.Kind.REFUSED;
        return new CheckpointException(
                isRefused ? CheckpointException.Kind.CONFIGURATION : CheckpointException.Kind.UNAVAILABLE,
                "the store s3 cannot be opened",
                cause);
    }

    /// Keys that were right at the opening are probably being replaced, so no failure is final.
    private CheckpointException failure(IOException cause) {
        return new CheckpointException(
                CheckpointException.Kind.UNAVAILABLE, "the store " + top + " cannot be used", cause);
    }

    private ObjectPath pathOf(CheckpointKey key) {
        return top.resolve(key.scope() + PIECES + "/" + key.number() + "=" + key.part());
    }

    @Override
    protected void saveSealed(CheckpointKey key, SealedPiece piece) {
        try {
            store.save(pathOf(key), piece.toBytes());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// The pieces are copied here, because their memory may be confined to this thread.
    @Override
    protected void saveAllSealed(Map<CheckpointKey, SealedPiece> pieces) {
        inBatches(pieces, batch -> {
            Map<ObjectPath, byte[]> contents = new LinkedHashMap<>();
            batch.forEach((key, piece) -> contents.put(pathOf(key), piece.toBytes()));
            try {
                Parallel.forEach(contents.entrySet(), each -> store.save(each.getKey(), each.getValue()));
            } catch (IOException e) {
                throw failure(e);
            }
        });
    }

    @Override
    protected boolean createSealed(CheckpointKey key, SealedPiece piece) {
        try {
            return store.saveIf(pathOf(key), Optional.empty(), piece.toBytes());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    protected Map<CheckpointKey, ByteBuffer> loadSealed(Collection<CheckpointKey> keys) {
        Map<CheckpointKey, ByteBuffer> found = new ConcurrentHashMap<>();
        try {
            Parallel.forEach(
                    keys, key -> store.load(pathOf(key)).ifPresent(content -> found.put(key, content.bytes())));
            return found;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    protected void remove(Collection<CheckpointKey> keys) {
        try {
            store.delete(keys.stream().map(this::pathOf).toList());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    protected Collection<CheckpointKey> find(String scope) {
        return names(top.resolve(scope + PIECES))
                .map(name -> new CheckpointKey(scope, Long.parseLong(name.group(2)), name.group(3)))
                .toList();
    }

    @Override
    protected Collection<String> findScopes() {
        return findScopesBelow("");
    }

    @Override
    protected Collection<String> findScopesBelow(String prefix) {
        return names(prefix.isEmpty() ? top : top.resolve(prefix))
                .map(name -> name.group(1))
                .toList();
    }

    private Stream<Matcher> names(ObjectPath below) {
        try {
            return store.list(below).stream()
                    .map(each -> NAME.matcher(top.relativize(each.path())))
                    .filter(Matcher::matches);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    protected void release() {}

    @Override
    public String toString() {
        return top + " at " + store;
    }
}
