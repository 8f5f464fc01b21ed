package dev.hypha.core;

import dev.hypha.DataFile;
import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.FileReference;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Fetches the files in the arguments of a call while it waits in the queue, and gives them to its function. Thread
/// safe.
final class AttemptInputs {
    private final Execution call;
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private volatile long bytes = Long.MAX_VALUE;
    private volatile boolean areHere;

    /// With references in the place of files, until the function has them.
    private volatile @Nullable Object arguments;

    private volatile FileCarrier.@Nullable CalleeEnd end;
    private volatile FileCarrier.@Nullable Inputs inputs;
    private boolean closed;

    AttemptInputs(Execution call) {
        this.call = call;
    }

    /// As [dev.hypha.core.internal.scheduling.FileWait#request].
    long request() {
        if (!isRequested.getAndSet(true)) {
            call.host.node().files().decoder().execute(this::fetch);
        }
        return bytes;
    }

    boolean areHere() {
        return areHere;
    }

    /// Whether the results of earlier calls must travel first.
    boolean isCongested() {
        FileCarrier.@Nullable CalleeEnd known = end;
        return known != null && known.isCongested();
    }

    String describeWait() {
        return !isRequested.get()
                ? "it waits behind calls whose files travel; its own follow when it is about to start"
                : areHere
                        ? "it waits until the files of earlier results have reached its caller"
                        : bytes == Long.MAX_VALUE
                                ? "it waits for room on the disk for its files"
                                : "it waits for its files, which are on their way";
    }

    private void fetch() {
        Thread thread = Thread.currentThread();
        @Nullable ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(call.unit.classes());
        try {
            FileCarrier.CalleeEnd from = call.fileEnd();
            end = from;
            Set<FileReference> files = new LinkedHashSet<>();
            arguments = call.takeArguments();
            if (call.function().declaredOptions().hasFileArguments()) {
                var _ = copyOfArguments(file -> {
                    files.add((FileReference) DataFiles.contentOf(file));
                    return file;
                });
            }
            follow(from.fetch(call.sequence(), files, call.isNested()));
        } catch (CallRefusedException e) {
            refuse(e.failure());
        } catch (RuntimeException | Error e) {
            refuse(OutcomeFrame.unreadable(call.function(), e));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private Object copyOfArguments(UnaryOperator<DataFile> replacing) {
        Object known = Objects.requireNonNull(arguments);
        return DataFiles.replace(replacing, () -> call.unit.isolation().arguments(call.function(), known));
    }

    private void follow(FileCarrier.Inputs fetched) {
        synchronized (this) {
            if (closed) {
                fetched.close();
                return;
            }
            inputs = fetched;
        }
        var _ = fetched.admission().thenAccept(admitted -> {
            bytes = admitted;
            call.host.grants().advance();
        });
        var _ = fetched.arrival().whenComplete((_, thrown) -> {
            if (thrown == null) {
                areHere = true;
                call.host.grants().advance();
            } else {
                refuse(failureOf(thrown));
            }
        });
    }

    private Failure failureOf(Throwable thrown) {
        if (!(thrown instanceof FileCarrier.Trouble trouble)) {
            return new Failure.NotStarted("HYP-FILE-002 node " + call.node() + " cannot store its files: "
                    + (thrown instanceof IOException e ? FileTrouble.of(e) : thrown));
        }
        return trouble.isOfSource()
                ? new Failure.Incompatible("HYP-FILE-001", trouble.reason(), false)
                : new Failure.NotStarted("HYP-FILE-002 " + trouble.reason());
    }

    /// Does nothing if the call has left the queue, which it can only do by ending.
    private void refuse(Failure why) {
        var _ = call.host.admission().giveBack(call, why);
    }

    /// Returns the arguments with the call's own copies of the files.
    Object open() throws InterruptedException {
        try {
            Map<FileReference, DataFile> own = Objects.requireNonNull(inputs).open();
            return own.isEmpty()
                    ? Objects.requireNonNull(arguments)
                    : copyOfArguments(
                            file -> Objects.requireNonNull(own.get((FileReference) DataFiles.contentOf(file))));
        } catch (IOException e) {
            throw new CallRefusedException(failureOf(e));
        } finally {
            arguments = null;
        }
    }

    boolean areAsOpened() {
        return Objects.requireNonNull(inputs).areAsOpened();
    }

    /// The failure of a call that may have read what another function has written.
    Optional<Failure> damage() {
        return Objects.requireNonNull(inputs)
                .changedFile()
                .map(name -> new Failure.Incompatible(
                        "HYP-FILE-003",
                        "the argument " + name + " was changed on node " + call.node() + ", where calls share it;"
                                + " let the function write to a copy, as of saveAs(task.folder().resolve(name))",
                        true));
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        Optional.ofNullable(inputs).ifPresent(FileCarrier.Inputs::close);
    }
}
