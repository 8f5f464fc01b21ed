package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.caller.UnsavedResults;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.spi.FunctionOptions;
import dev.hypha.spi.internal.DataFiles;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [SpawnFiles] of the unfinished calls that this node has spawned. Other calls are not here, and have no field for
/// them. Thread safe.
final class CallsWithFiles {
    private final Map<Long, SpawnFiles> bySequence = new ConcurrentHashMap<>();

    static boolean has(SpawnedCall<?> call) {
        return call.call().function().declaredOptions().hasFiles();
    }

    /// Reads what the files of a new call are now.
    ///
    /// @return false if the call has failed instead
    boolean begin(SpawnedCall<?> call) {
        if (bySequence.containsKey(call.sequence())) {
            return true; // a copy
        }
        FunctionOptions options = call.call().function().declaredOptions();
        try {
            var _ = call.node().files().carrier();
            if (call instanceof HostedCall) {
                throw refusal(DataFiles.refusalOfLasting("a durable call"));
            } else if (call.hasKey() && options.hasFileResult()) {
                throw refusal("HYP-FILE-004 a call with an idempotency key cannot return a DataFile, which its worker"
                        + " does not keep; use a scope that remembers");
            }
            SpawnFiles files = new SpawnFiles(call, ownerOf(call));
            bySequence.put(call.sequence(), files);
            if (options.hasFileArguments()) {
                files.offerArguments();
            }
            return true;
        } catch (CallRefusedException e) {
            call.fail(e.failure());
        } catch (RuntimeException | Error e) {
            call.fail(Attempts.unencodable(call, e));
        } finally {
            if (call.isDone()) {
                end(call); // it may have ended before it was here
            }
        }
        return false;
    }

    private static CallRefusedException refusal(String text) {
        String[] codeAndMessage = text.split(" ", 2);
        return new CallRefusedException(new Failure.Incompatible(codeAndMessage[0], codeAndMessage[1], false));
    }

    /// Without a scope or a parent, results last as long as the folder of the node.
    private static UnsavedResults ownerOf(SpawnedCall<?> call) {
        @Nullable Execution parent = call.parentExecution();
        return UnsavedResults.OF_SCOPE.isBound()
                ? UnsavedResults.OF_SCOPE.get()
                : parent != null ? parent.files().results : new UnsavedResults();
    }

    /// Gives a copy the files of its original. The copy must then be spawned or [ended][#end].
    ///
    /// @return false if the original has just ended
    boolean copy(SpawnedCall<?> original, SpawnedCall<?> copy) {
        Optional<SpawnFiles> files = find(original.sequence());
        files.ifPresent(it -> bySequence.put(copy.sequence(), it.forCopy(copy)));
        return files.isPresent();
    }

    private Optional<SpawnFiles> find(long sequence) {
        return Optional.ofNullable(bySequence.get(sequence));
    }

    /// Finds a call whose present attempt is at the other end of a link.
    Optional<FileCarrier.Spawned> findAt(CallerLink link, long sequence) {
        return find(sequence).filter(it -> link.equals(it.call().target())).map(it -> it);
    }

    /// Finds a call whose present attempt is on this node.
    Optional<FileCarrier.Spawned> findHere(long sequence) {
        return find(sequence)
                .filter(it -> it.call().target() instanceof LocalExecution)
                .map(it -> it);
    }

    boolean keepInPlace(SpawnedCall<?> call) {
        return has(call)
                && find(call.sequence()).filter(SpawnFiles::keepsCallInPlace).isPresent();
    }

    /// Puts the received files into a result. If that fails, so does the call.
    @Nullable
    Object claim(SpawnedCall<?> call, @Nullable Object result) {
        try {
            return find(call.sequence()).map(files -> files.claim(result)).orElse(null);
        } catch (RuntimeException | Error e) {
            call.fail(OutcomeFrame.unreadableResult(call.call().function(), e));
            return null;
        }
    }

    void end(SpawnedCall<?> call) {
        Optional.ofNullable(bySequence.remove(call.sequence())).ifPresent(SpawnFiles::end);
    }
}
