package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Warns once of each function that spends much of its time in the initializer of a `ThreadLocal`, which runs
/// again for each call. It reads the stack of one call in each look, on the thread of the timers.
final class ThreadLocalWatch {
    static final long PERIOD_MILLIS = 200;

    private static final Logger LOG = NodeLog.of(ThreadLocalWatch.class);

    /// So many different calls must be found in an initializer within one round of samples.
    private static final int CALLS_MIN = 8;

    private static final int SAMPLES_PER_ROUND = 32;

    /// A node with more calls skips looks.
    private static final int CALLS_PER_LOOK = 4_096;

    private final NodeId node;
    private final Executions executions;
    private final Map<String, Samples> byFunction = new HashMap<>();
    private final PooledThreadLocals pooled;
    private int visited;
    private int turn;

    private static final class Samples {
        final Set<TaskId> initializing = new HashSet<>();
        int taken;
    }

    ThreadLocalWatch(NodeId node, Executions executions) {
        this.node = node;
        this.executions = executions;
        this.pooled = new PooledThreadLocals(node, executions.processors().count());
    }

    void look() {
        visited = Math.max(0, visited - CALLS_PER_LOOK);
        if (visited > 0 || executions.queue().slots().taken() == 0) {
            return;
        }
        List<Execution> running = new ArrayList<>();
        executions.forEachAdmitted(each -> {
            visited++;
            if (each.isInFunction()) {
                running.add(each);
            }
        });
        if (!running.isEmpty()) {
            sample(running.get(Math.floorMod(turn++, running.size())));
            pooled.look(running);
        }
    }

    private void sample(Execution call) {
        String function = call.function().name();
        @Nullable Thread thread = call.thread();
        if (thread == null || !thread.isVirtual()) {
            return;
        }
        Samples samples = byFunction.computeIfAbsent(function, _ -> new Samples());
        if (samples.initializing.size() >= CALLS_MIN) {
            return; // it has had its warning
        }
        if (samples.taken++ % SAMPLES_PER_ROUND == 0) {
            samples.initializing.clear();
        }
        if (initializes(thread) && samples.initializing.add(call.id()) && samples.initializing.size() == CALLS_MIN) {
            LOG.warn(
                    "HYP-RUN-020 {} spends much of its time on node {} in the initializer of a ThreadLocal, because each"
                            + " call has a new thread. Declare it with threads = POOLED to keep such values between calls",
                    function,
                    node);
        }
    }

    static boolean initializes(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(ThreadLocal.class.getName())
                        && frame.getMethodName().equals("setInitialValue"));
    }
}
