package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.bridge.CrowdedHeap;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.WireReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The [RelayedCall] of an [Execution].
record Relay(Execution task) implements RelayedCall {
    private static final Duration CHILD_LOOK_PERIOD = Duration.ofMillis(20);

    Relay {
        task.family().worker = Optional::empty; // it counts as computing while its thread waits
    }

    @Override
    public Code code() {
        return codeOf(task.unit, task.host.node());
    }

    static Code codeOf(Unit unit, NodeBase node) {
        return new Code(
                unit.version(),
                unit.catalogues(),
                node.agreements().forSameClasses(unit),
                node.units().settingsOf(unit));
    }

    @Override
    public ChildSupply.Lease takeChild(ProcessClass owner) throws InterruptedException {
        while (true) {
            switch (task.host.grants().claimChild(task, owner).orElse(null)) {
                case ChildSupply.Lease lease -> {
                    return lease;
                }
                case ChildSupply.Refusal(var why, var _) -> throw endWith(why);
                case null -> Thread.sleep(CHILD_LOOK_PERIOD);
            }
        }
    }

    @Override
    public Map<String, List<Integer>> units() {
        Map<String, List<Integer>> all = new HashMap<>();
        for (String each : task.demands().resources().keySet()) {
            if (!NeedResources.isNeed(each)) {
                all.put(each, task.units(each));
            }
        }
        return all;
    }

    @Override
    public Optional<Duration> timeLimit() {
        return task.timeLimit();
    }

    @Override
    public Duration cancelGrace() {
        return task.host.node().options().cancelGrace();
    }

    @Override
    public void begins(Duration extra) {
        AttemptLimit.start(task, extra);
    }

    @Override
    public void returned() {
        Optional.ofNullable(AttemptLimit.of(task)).ifPresent(AttemptLimit::returned);
    }

    @Override
    public boolean hasExceededTimeLimit() {
        return AttemptLimit.failureOf(task) != null;
    }

    @Override
    public void isAt(List<StackTraceElement> stack) {
        task.family().relayedStack = stack;
        Optional.ofNullable(AttemptLimit.of(task)).ifPresent(limit -> limit.wasAt(stack));
    }

    @Override
    public Optional<Path> newFolder() {
        try {
            return Optional.of(task.files().newFolder().top());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void endIfFilesChanged(RuntimeException outcome) {
        if (task.hasFiles() && !task.files().inputs.areAsOpened()) {
            Failure failure = Invocation.failureOf(task, outcome);
            throw new CallRefusedException(failure instanceof Failure.Threw threw ? CrowdedHeap.mark(threw) : failure);
        }
    }

    @Override
    public Optional<ByteBuffer> restored() {
        return Optional.ofNullable(task.kept()).map(Checkpoint::asBuffer);
    }

    @Override
    public void keep(WireReader checkpoint) {
        if (task.takesCheckpoint()) {
            task.keep(Checkpoint.read(checkpoint));
        }
    }

    @Override
    public void startsProgram(Optional<String> name) {
        task.host.programs().startsInChild(task, name);
    }

    @Override
    public void programsEnded(int stillRunning) {
        task.host.programs().endedInChild(task, stillRunning);
    }

    @Override
    public RuntimeException endWith(Failure failure) {
        return new CallRefusedException(failure instanceof Failure.Threw threw ? ofThisNode(threw, task) : failure);
    }

    /// The exception of another process, as if the call had thrown it here.
    static Failure.Threw ofThisNode(Failure.Threw threw, Execution call) {
        ThrowableData thrown = threw.thrown().decodedBy(call.values()).withHop(call.node(), call.attempt(), call.id());
        return new Failure.Threw(thrown, call.node());
    }
}
