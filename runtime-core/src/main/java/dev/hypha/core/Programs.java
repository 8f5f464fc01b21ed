package dev.hypha.core;

import dev.hypha.core.internal.callee.ProcessTrees;
import dev.hypha.core.internal.support.Timers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The programs that the calls of a node have started. They end with their call, and at the latest with the node.
final class Programs {
    private static final long FIRST_LOOK_MILLIS = 100;
    private static final long LOOK_MILLIS_MAX = 1_000;

    private final Map<Execution, ProcessTrees> running = new ConcurrentHashMap<>();

    Process start(Execution call, ProcessBuilder program) throws IOException {
        ProcessTrees trees = treesOf(call);
        call.throwIfRequested(); // a later request finds the trees
        return trees.start(program);
    }

    private ProcessTrees treesOf(Execution call) {
        ProcessTrees fresh = new ProcessTrees();
        @Nullable ProcessTrees existing = running.putIfAbsent(call, fresh);
        if (existing != null) {
            return existing;
        }
        call.family().hasPrograms = true;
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
