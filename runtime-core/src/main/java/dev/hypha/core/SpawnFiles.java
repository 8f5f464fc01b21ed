package dev.hypha.core;

import dev.hypha.DataFile;
import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.caller.FileTravels;
import dev.hypha.core.internal.caller.ResultFolders;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.LocalFile;
import dev.hypha.spi.internal.TemporaryFolder;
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
    private final ResultFolders owner;
    private final List<Runnable> pins = new ArrayList<>();
    private final Map<FileReference, Path> results = new HashMap<>();
    private final FileTravels travels = new FileTravels();
    private boolean ended;

    /// @param owner deletes the files of the result
    SpawnFiles(SpawnedCall<?> call, ResultFolders owner) {
        this(call, new ConcurrentHashMap<>(), owner);
    }

    private SpawnFiles(SpawnedCall<?> call, Map<String, FileSnapshot> arguments, ResultFolders owner) {
        this.call = call;
        this.arguments = arguments;
        this.owner = owner;
    }

    SpawnFiles forCopy(SpawnedCall<?> copy) {
        return new SpawnFiles(copy, arguments, owner);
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
        Runnable pin = DataFiles.localOf(file).pin();
        synchronized (this) {
            pins.add(pin);
        }
        try {
            FileSnapshot snapshot = FileSnapshot.of(file.path());
            String key = snapshot.identity();
            arguments.put(key, snapshot);
            return DataFiles.of(new FileReference(key, snapshot.tree().room(), file.name()));
        } catch (IOException e) {
            throw new CallRefusedException(new Failure.Incompatible(
                    "HYP-FILE-001", DataFiles.localOf(file).trouble(e), false));
        }
    }

    @Override
    public Optional<FileSnapshot> argument(String key) {
        return Optional.ofNullable(arguments.get(key));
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
    public void received(FileReference file, Path folder) {
        synchronized (this) {
            if (!ended && results.putIfAbsent(file, folder) == null) {
                return;
            }
        }
        TemporaryFolder.delete(folder);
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
        @Nullable Path folder;
        synchronized (this) {
            folder = results.remove((FileReference) DataFiles.contentOf(reference));
        }
        if (folder == null) {
            throw new WireException("it names the file " + reference.name() + ", which has not arrived");
        }
        owner.add(folder);
        ResultFolders deleting = owner; // so that the file does not keep the call in memory
        return DataFiles.of(
                LocalFile.ofResult(reference.name(), folder.resolve(reference.name()), () -> deleting.delete(folder)));
    }

    /// Frees the arguments, and deletes what failed attempts have sent. Does not block.
    void end() {
        List<Path> left;
        synchronized (this) {
            ended = true;
            pins.forEach(Runnable::run);
            pins.clear();
            left = List.copyOf(results.values());
            results.clear();
        }
        if (!left.isEmpty()) {
            Thread.startVirtualThread(() -> left.forEach(TemporaryFolder::delete));
        }
    }
}
