package dev.hypha.core;

import dev.hypha.core.internal.bridge.ProgramFiles;
import dev.hypha.core.internal.callee.JobSignal;
import dev.hypha.core.internal.callee.ProcessTrees;
import dev.hypha.core.internal.support.Timers;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The programs that the calls of a node have started. They end with their call, and at the latest with the node.
final class Programs {
    private static final long FIRST_LOOK_MILLIS = 100;
    private static final long LOOK_MILLIS_MAX = 1_000;

    private final Map<Execution, ProcessTrees> running = new ConcurrentHashMap<>();

    /// Null unless the node's scheduler sends one.
    private volatile @Nullable JobSignal signal;

    Process start(Execution call, ProcessBuilder program) throws IOException {
        ProcessTrees trees = treesOf(call);
        ProgramFiles.nameOf(program).ifPresent(name -> noteHash(call, name));
        call.throwIfRequested(); // a later request finds the trees
        return trees.start(program);
    }

    /// Records a program that the call starts in its child process.
    ///
    /// @param name that of [ProgramFiles#nameOf]
    void startsInChild(Execution call, Optional<String> name) {
        treesOf(call).startUnseen();
        name.ifPresent(it -> noteHash(call, it));
    }

    void endedInChild(Execution call, int stillRunning) {
        treesOf(call).unseenEnded(stillRunning);
    }

    private static void noteHash(Execution call, String name) {
        if (!call.family().programHashes().containsKey(name)) {
            ProgramFiles.hashOf(name).ifPresent(hash -> call.family().addPrograms(Map.of(name, hash)));
        }
    }

    /// Prepares for a [JobSignal], and returns what must run when it arrives.
    Runnable expectSignal() {
        JobSignal expected = new JobSignal();
        signal = expected;
        return () -> expected.arrived(running.values());
    }

    static void warnOfDoubtfulResult(Execution call) {
        NodeLog.of(Programs.class)
                .warn(
                        "HYP-FILE-006 the end of the job has signalled a program of {}{} {}, whose result may be cut off;"
                                + " check it, and declare the function idempotent so that such a call runs again",
                        call.function().name(),
                        call.name().map(it -> " [" + it + "]").orElse(""),
                        call.id());
    }

    boolean expectsSignal() {
        return signal != null;
    }

    static boolean wereStartedBy(Execution call) {
        return startedBy(call) != null;
    }

    private static @Nullable ProcessTrees startedBy(Execution call) {
        @Nullable Family members = call.familyOrNull();
        return members == null ? null : members.programs;
    }

    /// Whether a [JobSignal] may have cut off what the programs of a call have made so far. It may wait for a
    /// moment.
    boolean areCutOff(Execution call) {
        @Nullable JobSignal expected = signal;
        @Nullable ProcessTrees trees = startedBy(call);
        return expected != null && trees != null && expected.mayHaveReached(trees);
    }

    private ProcessTrees treesOf(Execution call) {
        ProcessTrees fresh = new ProcessTrees();
        @Nullable ProcessTrees existing = running.putIfAbsent(call, fresh);
        if (existing != null) {
            return existing;
        }
        call.family().programs = fresh;
        Runnable end = () -> {
            fresh.kill();
            running.remove(call);
        };
        if (call.family().atEnd(end) && !call.hasEnded()) {
            lookAfter(FIRST_LOOK_MILLIS, fresh, call.host.node().timers());
        } else {
            end.run();
        }
        return fresh;
    }

    private static void lookAfter(long millis, ProcessTrees trees, Timers timers) {
        Runnable look = () -> {
            if (trees.look()) {
                lookAfter(Math.min(2 * millis, LOOK_MILLIS_MAX), trees, timers);
            }
        };
        var unusedTimer = timers.afterMillis(millis, () -> Thread.startVirtualThread(look));
    }

    /// The process ids of the programs that a call has started, and that still run.
    List<Long> runningOf(Execution call) {
        @Nullable ProcessTrees trees = running.get(call);
        return trees != null ? trees.running() : List.of();
    }

    /// Kills the programs of a call that was asked to stop, without waiting. An interrupt does not end a read of
    /// their output.
    void stop(Execution call) {
        @Nullable ProcessTrees trees = running.get(call);
        if (trees != null) {
            CancelListeners.run(call, List.of(trees::kill), () -> {});
        }
    }

    /// Kills all programs now, because the JVM may end next.
    void close() {
        running.forEach((call, trees) -> {
            call.cancel();
            trees.kill();
        });
    }
}
