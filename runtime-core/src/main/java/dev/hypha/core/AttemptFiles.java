package dev.hypha.core;

import dev.hypha.DataFile;
import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.TaskFolder;
import dev.hypha.core.internal.caller.UnsavedResults;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.scheduling.FileWait;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// All files of an [Execution]: those of its arguments, its folder, the results of its own calls, and its result. That
/// reaches the caller before the outcome does, so a lost transfer is a lost attempt like any other. Thread safe.
final class AttemptFiles implements FileWait {
    final AttemptInputs inputs;

    /// Of the calls that it spawns outside a scope.
    final UnsavedResults results = new UnsavedResults();

    private final Execution call;
    private @Nullable TaskFolder folder;
    private boolean closed;

    AttemptFiles(Execution call) {
        this.call = call;
        this.inputs = new AttemptInputs(call);
    }

    @Override
    public long request() {
        return inputs.request();
    }

    @Override
    public boolean isOver() {
        return inputs.areHere() && !inputs.isCongested();
    }

    synchronized TaskFolder folder() throws IOException {
        if (folder == null) {
            folder = call.host.node().files().newFolder();
            if (closed || call.hasEnded()) {
                folder.delete();
            }
        }
        return folder;
    }

    /// Replaces the folder, for a function that begins again in another process.
    synchronized TaskFolder newFolder() throws IOException {
        Optional.ofNullable(folder).ifPresent(TaskFolder::delete);
        folder = null;
        return folder();
    }

    /// Sends the files of a result, and waits until the caller has them.
    ///
    /// @return the result with references in their place
    /// @throws CallRefusedException if the call fails instead
    @Nullable
    Object deliver(@Nullable Object result) {
        Map<FileReference, FileSnapshot> files = new LinkedHashMap<>();
        @Nullable
        Object sent = call.function().declaredOptions().hasFileResult() ? withReferences(result, files) : result;
        if (!files.isEmpty()) {
            passTurnOn(files.values());
            send(files);
        }
        Optional<Failure> damage = inputs.damage();
        if (damage.isPresent()) {
            throw new CallRefusedException(damage.get());
        }
        return sent;
    }

    /// Lets the next call compute meanwhile. The resources of a call may guard a path outside its folder, to which that
    /// call would write.
    private void passTurnOn(Collection<FileSnapshot> files) {
        if (files.stream().allMatch(each -> isOwn(each.tree().top().path()))) {
            Endings.free(call, CalleeState.RESOURCES);
        } else {
            call.host.grants().advance();
        }
    }

    private synchronized boolean isOwn(Path file) {
        return folder != null && file.startsWith(folder.top());
    }

    private @Nullable Object withReferences(@Nullable Object result, Map<FileReference, FileSnapshot> files) {
        Map<DataFile, DataFile> references = new HashMap<>();
        try {
            return DataFiles.replace(
                    file -> references.computeIfAbsent(file, _ -> list(file, files)),
                    () -> call.unit.isolation().result(call.function(), result));
        } catch (CallRefusedException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw new CallRefusedException(OutcomeFrame.unencodable(call.function(), e));
        }
    }

    private DataFile list(DataFile file, Map<FileReference, FileSnapshot> files) {
        try {
            FileSnapshot snapshot =
                    isOwn(file.path()) ? FileSnapshot.ofFinished(file.path()) : FileSnapshot.of(file.path());
            FileReference reference = new FileReference(
                    UUID.randomUUID().toString(), snapshot.tree().room(), file.name());
            files.put(reference, snapshot);
            return DataFiles.of(reference);
        } catch (IOException e) {
            throw refusal("HYP-FILE-001", DataFiles.placedOf(file).trouble(e));
        }
    }

    private void send(Map<FileReference, FileSnapshot> files) {
        CompletableFuture<Void> stop = new CompletableFuture<>();
        call.onRequest(() -> stop.complete(null));
        try {
            call.fileEnd().deliver(call.sequence(), files, stop);
        } catch (CancellationException e) {
            throw new CallRefusedException(Stops.failure(call, false));
        } catch (FileCarrier.Trouble e) {
            throw refusal(e.isOfSource() ? "HYP-FILE-001" : "HYP-FILE-002", e.reason());
        } finally {
            call.host.grants().advance(); // the connection may no longer be congested
        }
    }

    private CallRefusedException refusal(String code, String why) {
        return new CallRefusedException(new Failure.Incompatible(
                code, "the result of " + call.function().name() + " cannot be sent: " + why, true));
    }

    /// Deletes them all. For a call that has not begun it does not block.
    void close() {
        Optional<TaskFolder> made;
        synchronized (this) {
            closed = true;
            made = Optional.ofNullable(folder);
        }
        made.ifPresent(TaskFolder::delete);
        results.close();
        inputs.close();
    }
}
