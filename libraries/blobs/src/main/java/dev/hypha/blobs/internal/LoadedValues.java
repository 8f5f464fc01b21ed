package dev.hypha.blobs.internal;

import dev.hypha.Shared;
import dev.hypha.SharedValueException;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.ValueCodec;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Gives calls their values. One thread fetches and decodes a value for all that wait, so it goes on when the first of
/// them is cancelled. Thread safe.
public final class LoadedValues {
    /// The time of use is written only this often, because all processors read its cache line.
    private static final long USE_MILLIS = 1000;

    private final CallHost calls;
    private final BlobFiles files;
    private final Leases leases;
    private final Fetcher fetcher;
    private final Copies copies;
    private final Set<ValueCodec> codecs = ConcurrentHashMap.newKeySet();
    private final Map<Map.Entry<String, ValueCodec>, CompletableFuture<Object>> loading = new ConcurrentHashMap<>();
    private final LongAdder loads = new LongAdder();

    LoadedValues(CallHost calls, BlobFiles files, Leases leases, Fetcher fetcher, Copies copies) {
        this.calls = calls;
        this.files = files;
        this.leases = leases;
        this.fetcher = fetcher;
        this.copies = copies;
    }

    long loads() {
        return loads.sum();
    }

    /// Returns a value, and waits for it if this node has not loaded it.
    @SuppressWarnings("unchecked") // the share was made of a T
    public <T> T get(Shared<T> shared) throws InterruptedException {
        ValueCodec codec = calls.values();
        @Nullable Object value = loaded(shared.key(), codec);
        Object found = value != null ? value : await(ValueKey.parse(shared.key()), codec);
        try {
            return (T) (found instanceof MappedFile file ? file.get(calls) : found);
        } catch (IOException e) {
            throw removed(ValueKey.parse(shared.key()), e);
        }
    }

    /// Returns the objects that were built from a value. They stay open until the call on this thread ends.
    DerivedObjects derivedFrom(Shared<?> shared) throws InterruptedException {
        @Nullable Lease lease = leases.find(shared.key());
        while (lease == null || !codecs.contains(calls.values())) {
            var _ = await(ValueKey.parse(shared.key()), calls.values());
            lease = leases.find(shared.key());
        }
        noteUse(lease);
        DerivedObjects objects = lease.enterDerived(calls.values());
        if (!calls.whenCallEnds(new Leaving(objects))) {
            objects.leave(); // the call counts already
        }
        return objects;
    }

    /// Equal for the same objects, so that a call has it once.
    private record Leaving(DerivedObjects objects) implements Runnable {
        @Override
        public void run() {
            objects.leave();
        }
    }

    Path fileOf(Shared<?> shared) {
        ValueKey key = ValueKey.parse(shared.key());
        try {
            return files.path(key.digest());
        } catch (IOException e) {
            throw removed(key, e);
        }
    }

    private @Nullable Object loaded(String key, ValueCodec codec) {
        @Nullable Lease lease = leases.find(key);
        if (lease == null) {
            return null;
        }
        noteUse(lease);
        return lease.value(codec);
    }

    private void noteUse(Lease lease) {
        long now = leases.now();
        if (now - lease.usedAt > USE_MILLIS) {
            lease.usedAt = now;
        }
    }

    private Object await(ValueKey key, ValueCodec codec) throws InterruptedException {
        if (codecs.add(codec)) {
            calls.whenUnloaded(() -> {
                codecs.remove(codec);
                leases.all().forEach(lease -> lease.forget(codec));
            });
        }
        Runnable takeSlotBack = calls.lendSlot();
        try {
            return DecodingBudget.OF_JVM.counts(key) ? joinWithinBudget(key, codec) : join(key, codec);
        } catch (ExecutionException e) {
            // A new exception, so that its stack shows the function.
            Throwable cause = Objects.requireNonNull(e.getCause());
            var thrown = new SharedValueException(
                    cause instanceof SharedValueException
                            ? Objects.requireNonNull(cause.getMessage())
                            : "HYP-SHARE-006 " + key + " cannot be loaded: " + cause);
            thrown.initCause(cause instanceof SharedValueException ? null : cause);
            throw thrown;
        } finally {
            takeSlotBack.run();
        }
    }

    /// A value counts until its call ends. Nothing tells when another thread is done with it.
    private Object joinWithinBudget(ValueKey key, ValueCodec codec) throws InterruptedException, ExecutionException {
        DecodingBudget budget = DecodingBudget.OF_JVM;
        Object reader = TaskContext.isBound() ? TaskContext.current() : Thread.currentThread();
        try {
            budget.acquire(reader, key);
            try {
                return join(key, codec);
            } finally {
                budget.loaded();
            }
        } finally {
            if (!calls.whenCallEnds(() -> budget.release(reader))) {
                budget.release(reader);
            }
        }
    }

    private Object join(ValueKey key, ValueCodec codec) throws InterruptedException, ExecutionException {
        return loading.computeIfAbsent(Map.entry(key.text(), codec), _ -> start(key, codec))
                .get();
    }

    private CompletableFuture<Object> start(ValueKey key, ValueCodec codec) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        Thread.ofVirtual().name("hypha-blobs-load").start(() -> {
            try {
                Object value = load(key, codec);
                loading.remove(Map.entry(key.text(), codec));
                result.complete(value);
            } catch (Throwable e) {
                loading.remove(Map.entry(key.text(), codec));
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private Object load(ValueKey key, ValueCodec codec) throws InterruptedException {
        @Nullable Lease stored = leases.find(key.text());
        if (stored != null) {
            @Nullable Object value = stored.value(codec);
            try {
                if (value != null || copies.isWhole(stored)) {
                    return value != null ? value : read(stored, codec);
                }
            } catch (IOException e) {
                // It was dropped or deleted just now.
            }
            copies.dropDamaged(stored);
        }
        Lease fetched = fetcher.fetch(key);
        if (stored != null) {
            copies.inherit(stored, fetched);
        }
        try {
            return read(fetched, codec);
        } catch (IOException e) {
            throw removed(key, e);
        }
    }

    static SharedValueException removed(ValueKey key, IOException cause) {
        return new SharedValueException("HYP-SHARE-001 " + key + " was removed as soon as it had arrived ("
                + FileTrouble.of(cause) + "); keep its share open, or raise blobs.disk-bytes");
    }

    private Object read(Lease lease, ValueCodec codec) throws IOException {
        Path file = files.path(lease.key.digest());
        Object value = lease.key.isFile() ? lease.map(file) : ValueFiles.decode(file, codec);
        lease.values.put(codec, new SoftReference<>(value));
        lease.values.keySet().retainAll(codecs); // its unit may have gone meanwhile
        loads.increment();
        return value;
    }
}
