package dev.hypha.core;

import dev.hypha.DataFile;
import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.caller.FileTravels;
import dev.hypha.core.internal.caller.UnsavedResults;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FilePlace;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.ObjectFile;
import dev.hypha.spi.internal.PlacedFile;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The files of a [SpawnedCall]: its arguments as they were at `spawn`, which only its callee may fetch, and those of
/// its result. Thread safe.
final class SpawnFiles implements FileCarrier.Spawned {
    private final SpawnedCall<?> call;
    private final Map<String, FileSnapshot> arguments;
    private final Map<String, StoredObject> objects;
    private final UnsavedResults owner;
    private final List<Runnable> pins = new ArrayList<>();
    private final Map<FileReference, FileCarrier.Received> results = new HashMap<>();
    private final FileTravels travels = new FileTravels();
    private boolean ended;

    /// @param owner deletes the files of the result
    SpawnFiles(SpawnedCall<?> call, UnsavedResults owner) {
        this(call, new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), owner);
    }

    private SpawnFiles(
            SpawnedCall<?> call,
            Map<String, FileSnapshot> arguments,
            Map<String, StoredObject> objects,
            UnsavedResults owner) {
        this.call = call;
        this.arguments = arguments;
        this.objects = objects;
        this.owner = owner;
    }

    SpawnFiles forCopy(SpawnedCall<?> copy) {
        return new SpawnFiles(copy, arguments, objects, owner);
    }

    SpawnedCall<?> call() {
        return call;
    }

    /// Gives the call arguments with references in the place of files.
    ///
    /// @throws CallRefusedException if a file cannot be read
    void offerArguments() {
        Map<DataFile, DataFile> references = new HashMap<>();
        call.extras()
                .saveArguments(DataFiles.replace(
                        file -> references.computeIfAbsent(file, this::offer),
                        () -> call.origin()
                                .isolation()
                                .arguments(call.call().function(), call.call().arguments())));
    }

    private DataFile offer(DataFile file) {
        PlacedFile placed = DataFiles.placedOf(file);
        Runnable pin = placed.pin();
        synchronized (this) {
            pins.add(pin);
        }
        try {
            return DataFiles.of(
                    switch (placed.place()) {
                        case FilePlace.OnDisk(Path path) -> offer(FileSnapshot.of(path), file.name());
                        case ObjectFile object -> offer(object.version(), file.name());
                    });
        } catch (IOException e) {
            throw new CallRefusedException(new Failure.Incompatible("HYP-FILE-001", placed.trouble(e), false));
        }
    }

    private FileReference offer(FileSnapshot snapshot, String name) {
        String key = snapshot.identity();
        arguments.put(key, snapshot);
        return new FileReference(key, snapshot.tree().room(), name);
    }

    private FileReference offer(StoredObject object, String name) throws IOException {
        ObjectFile.checkName(name);
        FileReference reference = FileReference.of(object, name);
        objects.put(reference.key(), object);
        return reference;
    }

    @Override
    public Optional<FileSnapshot> argument(String key) {
        return Optional.ofNullable(arguments.get(key));
    }

    @Override
    public Optional<StoredObject> object(String key) {
        return Optional.ofNullable(objects.get(key));
    }

    // ---- moves

    @Override
    public Runnable travels() {
        travels.begin(System.nanoTime());
        Balancing balancing = call.dispatcher.routing().balancing();
        balancing.stopsWaiting(call);
        return () -> {
            long stay = travels.end(System.nanoTime());
            if (!call.isDone()) {
                var unusedTimer = call.node().timers().afterNanos(stay, () -> balancing.mayMoveAgain(call));
            }
        };
    }

    boolean keepsCallInPlace() {
        return travels.keepCallInPlace(System.nanoTime());
    }

    // ---- the result

    @Override
    public void received(FileReference file, FileCarrier.Received result) {
        synchronized (this) {
            if (!ended && results.putIfAbsent(file, result) == null) {
                return;
            }
        }
        result.deleting().run();
    }

    /// Returns the result with the received files in the place of its references.
    @Nullable
    Object claim(@Nullable Object result) {
        Map<DataFile, DataFile> files = new HashMap<>();
        return DataFiles.replace(
                reference -> files.computeIfAbsent(reference, this::take),
                () -> call.origin().isolation().result(call.call().function(), result));
    }

    private DataFile take(DataFile reference) {
        FileCarrier.@Nullable Received file;
        synchronized (this) {
            file = results.remove((FileReference) DataFiles.contentOf(reference));
        }
        if (file == null) {
            throw new WireException("it names the file " + reference.name() + ", which has not arrived");
        }
        owner.add(file);
        UnsavedResults deleting = owner; // so that the file does not keep the call in memory
        return DataFiles.of(PlacedFile.ofResult(reference.name(), file.place(), () -> deleting.delete(file)));
    }

    /// Frees the arguments, and deletes what failed attempts have sent. Does not block.
    void end() {
        List<FileCarrier.Received> left;
        synchronized (this) {
            ended = true;
            pins.forEach(Runnable::run);
            pins.clear();
            left = List.copyOf(results.values());
            results.clear();
        }
        if (!left.isEmpty()) {
            Thread.startVirtualThread(() -> left.forEach(each -> each.deleting().run()));
        }
    }
}
