package dev.hypha.blobs.internal.kept;

import dev.hypha.NodeId;
import dev.hypha.blobs.internal.transfer.Draft;
import dev.hypha.core.NodeService;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// What a node does for pipelines. It starts when a call first makes or reads a value. Thread safe.
public final class PipelineService implements NodeService {
    public static final String NAME = "pipelines";

    private static final Duration TICK = Duration.ofMillis(500);

    final ValueStore store;
    final ValueTransfer transfer;

    private final NodeId self;
    private final BackgroundLoop expiry;

    /// A lock for each value that is being fetched, so that it comes only once.
    private final Map<String, Lock> fetching = new ConcurrentHashMap<>();

    public PipelineService(NodeBridge node, ValueStore store) {
        this.self = node.runtime().self().id();
        this.store = store;
        this.transfer = new ValueTransfer(node);
        this.expiry = new BackgroundLoop("hypha-pipeline-expiry", () -> {
                    store.dropExpired();
                    return TICK;
                })
                .start();
    }

    /// Returns the service of a node, and starts it if necessary.
    public static PipelineService of(NodeBridge node) {
        return node.service(NAME, PipelineService.class);
    }

    public ValueStore store() {
        return store;
    }

    public long receivedBytes() {
        return transfer.received.sum();
    }

    boolean isSelf(NodeId node) {
        return self.equals(node);
    }

    /// Returns an object. One of another worker stays here too, until its pipeline ends it.
    ///
    /// @throws dev.hypha.core.internal.bridge.MissingInput if no holder gives it
    public Object read(Location value, ValueCodec codec) {
        return store.read(value.id(), codec).orElseGet(() -> fetchOnce(value, codec));
    }

    private Object fetchOnce(Location value, ValueCodec codec) {
        Lock lock = fetching.computeIfAbsent(value.id(), _ -> new ReentrantLock());
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the thread was interrupted while it waited for " + value);
        }
        try {
            return store.read(value.id(), codec).orElseGet(() -> {
                Object object = copyOf(value, codec);
                store.add(value.id(), object, value.bytes(), codec);
                store.settle(value.id());
                return object;
            });
        } finally {
            fetching.remove(value.id(), lock);
            lock.unlock();
        }
    }

    /// Returns a copy of an object that nobody else has.
    ///
    /// @throws dev.hypha.core.internal.bridge.MissingInput if no holder gives it
    public Object copyOf(Location value, ValueCodec codec) {
        return ValueStore.decode(transfer.fetch(value), codec);
    }

    /// Stores a second copy of a value in a file.
    void storeCopy(Location value) {
        if (store.has(value.id())) {
            return;
        }
        try (ValueDisk.Draft draft = store.disk.new Draft()) {
            transfer.fetch(
                    value.id(),
                    value.holders().getFirst(),
                    (_, _, piece, from) -> draft.append(piece, from, piece.length - from));
            store.add(value.id(), draft.finish());
            store.settle(value.id());
        }
    }

    @Override
    public void leave() {} // pipelines make its values again

    @Override
    public void stop() {
        expiry.close();
        store.close();
    }
}
