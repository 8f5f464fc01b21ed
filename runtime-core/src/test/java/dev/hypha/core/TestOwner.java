package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.core.internal.scheduling.Caller;
import dev.hypha.core.internal.scheduling.TreePlace;
import dev.hypha.spi.FunctionDescriptor;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A call that exists only to own the ends of channels.
final class TestOwner extends Execution {
    private final Callers callers;
    private final NodeQueue queue;

    TestOwner(Node node) {
        this(node, Callers.NONE);
    }

    TestOwner(Node node, Callers callers) {
        super(node.parts().executions().host(), node.parts().base().classPath(), false);
        this.callers = callers;
        this.queue = node.parts().executions().queue();
        arrived(Objects.requireNonNull(unit.functions().get(function().id())), null);
    }

    /// Ends the call, as when its function returns.
    void endNow() {
        family().end();
    }

    @Override
    public FunctionDescriptor<?, ?> function() {
        return TestFunctionsCalls.SLEEP;
    }

    @Override
    public Callers callers() {
        return callers;
    }

    @Override
    long sequence() {
        return 0;
    }

    @Override
    long deadlineNanos() {
        return 0;
    }

    @Override
    Object takeArguments() {
        throw new UnsupportedOperationException();
    }

    @Override
    @Nullable
    Failure succeeded(@Nullable Object value) {
        return null;
    }

    @Override
    void failed(Failure failure) {}

    @Override
    Duration timeout() {
        return Duration.ZERO;
    }

    @Override
    void forget() {}

    @Override
    public TaskId id() {
        return new TaskId(1, 2);
    }

    @Override
    public int attempt() {
        return 1;
    }

    @Override
    public NodeId caller() {
        return node();
    }

    @Override
    public void report(Progress progress) {}

    @Override
    Progress progress() {
        return Progress.NONE;
    }

    @Override
    TreePlace place() {
        return new TreePlace(1, 0);
    }

    @Override
    Caller queuedBy() {
        return queue.own;
    }

    @Override
    int priority() {
        return 0;
    }

    @Override
    String key() {
        return "";
    }

    @Override
    void reportPrograms(Map<String, Long> hashes) {}

    @Override
    void reportNested(Children children) {}

    @Override
    Demands demands() {
        return Demands.NONE;
    }

    @Override
    boolean isNested() {
        return false;
    }

    @Override
    FileCarrier.CalleeEnd fileEnd() {
        throw new UnsupportedOperationException("it has no files");
    }

    @Override
    boolean detached() {
        return false;
    }

    @Override
    boolean hasCheckpoint() {
        return false;
    }

    @Override
    void keep(Checkpoint checkpoint) {}

    @Override
    Checkpoint kept() {
        return null;
    }

    @Override
    Optional<Duration> timeLimit() {
        return Optional.empty();
    }
}
