package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.spi.WireReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The [RelayedCall] of an [Execution].
record Relay(Execution task) implements RelayedCall {
    Relay {
        task.family().worker = Optional::empty; // it counts as computing while its thread waits
    }

    @Override
    public Code code() {
        Unit unit = task.unit;
        return new Code(
                unit.version(),
                unit.catalogues(),
                task.host.node().agreements().forSameClasses(unit),
                task.host.node().units().settingsOf(unit));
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
    public void begins() {
        AttemptLimit.start(task);
    }

    @Override
    public void returned() {
        Optional.ofNullable(AttemptLimit.of(task)).ifPresent(AttemptLimit::returned);
    }

    @Override
    public void isAt(List<StackTraceElement> stack) {
        task.family().relayedStack = stack;
        Optional.ofNullable(AttemptLimit.of(task)).ifPresent(limit -> limit.wasAt(stack));
    }

    @Override
    public Optional<Path> folder() {
        try {
            return Optional.of(task.files().folder().top());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<ByteBuffer> restored() {
        return Optional.ofNullable(task.kept()).map(Checkpoint::asBuffer);
    }

    @Override
    public void keep(WireReader checkpoint) {
        if (!task.hasEnded()) {
            task.keep(Checkpoint.read(checkpoint));
        }
    }

    @Override
    public RuntimeException endWith(Failure failure) {
        if (failure instanceof Failure.Threw threw) {
            ThrowableData thrown =
                    threw.thrown().decodedBy(task.values()).withHop(task.node(), task.attempt(), task.id());
            return new CallRefusedException(new Failure.Threw(thrown, task.node()));
        }
        return new CallRefusedException(failure);
    }
}
