package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.children.ChildKind;
import dev.hypha.processes.ProcessEndedException;
import dev.hypha.processes.internal.link.Setup;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Runs the calls of one class in its children.
final class ClassChildren implements ClassRunner, ChildKind<FunctionProcess> {
    final ProcessService service;
    final ProcessClass owner;
    final RelayedCall.Code code;
    final Setup setup;

    private final ChildCommand command;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final FailedStarts failedStarts = new FailedStarts();

    ClassChildren(ProcessService service, ProcessClass owner, RelayedCall first) {
        this.service = service;
        this.owner = owner;
        this.code = first.code();
        this.setup = ChildClasses.setup(owner, code, first.task().node());
        this.command = new ChildCommand(owner);
        if (owner.memoryBytes() > service.settings.budgetBytes()) { // the pool would wait for ever
            throw cannotStart("it takes " + MemorySizes.text(owner.memoryBytes()) + ", and the node has "
                    + MemorySizes.text(service.settings.budgetBytes()) + " for children; raise -D"
                    + NeedResources.PROCESS_MEMORY);
        }
    }

    @Override
    public <A> @Nullable Object run(RelayedCall call, ProcessFunction<A, ?> function, A arguments)
            throws InterruptedException {
        while (true) {
            FunctionProcess child = borrow(call);
            try {
                awaitReady(child, call);
                @Nullable Object result = new Exchange(child, call).run(function, arguments);
                return function.traits().awaited() ? CompletableFuture.completedFuture(result) : result;
            } catch (IOException e) {
                Death death = child.death();
                // Arguments that do not fit would end one idle child after the other.
                if (!child.diedIdle() || death.reason() == ProcessEndedException.Reason.OUT_OF_MEMORY) {
                    throw death.asException(owner, child.lastOutput());
                }
            } finally {
                child.release();
            }
        }
    }

    private FunctionProcess borrow(RelayedCall call) throws InterruptedException {
        try {
            return service.pool.borrow(this, ChronoUnit.FOREVER.getDuration()).orElseThrow();
        } catch (FailedStarts.Paused e) {
            throw call.endWith(e.failure());
        } catch (IOException | UncheckedIOException e) {
            throw cannotStart(e + "; it needs a folder that it can write, processes.folder, and room for a process");
        }
    }

    /// If the call is stopped meanwhile, the next one goes on waiting. Otherwise no call with a short deadline would
    /// ever find a model loaded.
    private void awaitReady(FunctionProcess child, RelayedCall call) throws InterruptedException {
        if (child.isReady()) {
            return;
        }
        Optional<Failure> failure;
        try {
            failure = child.awaitReady();
        } catch (IOException e) {
            failure = failureOf(child.death().atStart().asException(owner, child.lastOutput()));
        } catch (TimeoutException e) {
            failure = failureOf(cannotStart("it was not ready after " + Durations.text(service.settings.startTimeout())
                    + "; if its constructor takes so long, raise processes.start-timeout"));
        }
        if (failure.isPresent()) {
            child.condemn(
                    EndReason.START_FAILED,
                    failure.get() instanceof Failure.Threw threw
                            ? threw.thrown().message().replaceFirst("^HYP-\\S+ ", "")
                            : failure.get().message());
            failedStarts.add(failure.get());
            throw call.endWith(failure.get());
        }
        failedStarts.clear();
    }

    void wornByOneCall(String why) {
        if (!hasWarned.getAndSet(true)) {
            NodeLog.of(ClassChildren.class)
                    .warn(
                            "HYP-PROC-001 a process of {} was replaced after its first call, because {}. So each call may start a JVM; load models in the constructor, or raise the memory of @OwnProcess",
                            owner.name(),
                            why);
        }
    }

    private Optional<Failure> failureOf(RuntimeException thrown) {
        return Optional.of(new Failure.Threw(ThrowableData.of(thrown), setup.node()));
    }

    private IllegalStateException cannotStart(String why) {
        return new IllegalStateException("HYP-PROC-002 the process of " + owner.name() + " cannot start: " + why);
    }

    @Override
    public long memoryBytes() {
        return owner.memoryBytes();
    }

    /// While starts fail, calls wait for a child that works, if there is one.
    @Override
    public int childrenMax() {
        return failedStarts.isPaused() ? 1 : service.settings.processors();
    }

    @Override
    public FunctionProcess start() throws IOException {
        failedStarts.throwIfPaused();
        Path folder = Files.createTempDirectory(service.folders.path(), "");
        ChildSocket socket = new ChildSocket(code.values());
        try {
            return new FunctionProcess(this, command.start(folder, socket.listenIn(folder)), folder, socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            NodeFolder.deleteTree(folder);
            throw e;
        }
    }

    @Override
    public void close() {
        service.pool.endAll(this::equals);
    }
}
