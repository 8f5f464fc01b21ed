package dev.hypha.blobs;

import dev.hypha.DistributedRuntime;
import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.blobs.internal.BlobService;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;

/// Stores large values and files in the cluster, so that calls need only a reference to them. Thread safe.
///
/// ```java
/// try (Share<Tariff> tariff = Sharing.of(runtime).put(loaded)) {
///     long cents = runtime.spawn(TariffCalls.total(tariff.ref(), "tea", 3)).join();
/// }
/// ```
public final class Sharing {
    private final BlobService service;

    private Sharing(BlobService service) {
        this.service = service;
    }

    /// Returns the sharing of a runtime, which ends with it.
    ///
    /// @param runtime a local runtime, a worker or a client
    /// @return an object without state of its own
    public static Sharing of(DistributedRuntime runtime) {
        return new Sharing(BlobService.of(runtime));
    }

    /// Stores a value. It returns when two workers have it, or the only one.
    ///
    /// @param value of a type that a function takes or returns as `Shared<T>`; later changes do not reach the copy
    /// @param <T> its type
    /// @return the share, which the caller must close
    /// @throws dev.hypha.SharedValueException if there is no worker, or the workers have no room
    /// @throws dev.hypha.spi.WireException if the value cannot be encoded, or takes more than 256 MB
    /// @throws InterruptedException if the thread is interrupted
    public <T> Share<T> put(T value) throws InterruptedException {
        return new Share<>(service.shares().put(Objects.requireNonNull(value, "value")));
    }

    /// Stores the content of a file as [#put] does. No node needs heap for it: calls get it mapped and read-only.
    ///
    /// @param file a regular file of any size, which may be changed or deleted afterwards
    /// @return the share, which the caller must close
    /// @throws dev.hypha.SharedValueException if there is no worker, or the workers have no room
    /// @throws IOException if the file cannot be read, or changes meanwhile
    /// @throws InterruptedException if the thread is interrupted
    public Share<MemorySegment> file(Path file) throws IOException, InterruptedException {
        return file(file, _ -> {});
    }

    /// Does the same, and reports the upload.
    ///
    /// @param file a regular file of any size
    /// @param progress called by this thread for each piece
    /// @return the share, which the caller must close
    /// @throws IOException if the file cannot be read, or changes meanwhile
    /// @throws InterruptedException if the thread is interrupted
    public Share<MemorySegment> file(Path file, Consumer<Progress> progress) throws IOException, InterruptedException {
        return new Share<>(service.shares().file(file, progress));
    }

    /// Returns a value as [Shared#get] does, but on any thread, and also in a client.
    ///
    /// @param shared the reference
    /// @param <T> the type of the value
    /// @return the value
    /// @throws dev.hypha.SharedValueException if no node has the value any more, or this node has no room for it
    /// @throws InterruptedException if the thread is interrupted
    public <T> T get(Shared<T> shared) throws InterruptedException {
        return service.values().get(shared);
    }

    /// Ends a value without its [Share], such as one that a function has returned. This needs the permission
    /// `administer`.
    ///
    /// @param value [Shared#key], or the name that [#list] shows
    /// @return false if no node had it
    /// @throws dev.hypha.SharedValueException if a worker refuses, or does not answer
    /// @throws InterruptedException if the thread is interrupted
    public boolean remove(String value) throws InterruptedException {
        return service.remove(value);
    }

    /// Asks all workers for their copies. This needs the permission `read-state`.
    ///
    /// @return the copies, and the workers that have not answered
    /// @throws InterruptedException if the thread is interrupted
    public SharedCopies list() throws InterruptedException {
        return SharedCopies.of(service.list());
    }
}
