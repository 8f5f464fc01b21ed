package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// Warns once of each pooled function whose many threads each build the value of a `ThreadLocal`. Calls that wait get
/// more threads than there are processors, and an engine for each may take much time and memory.
final class PooledThreadLocals {
    private static final Logger LOG = NodeLog.of(PooledThreadLocals.class);

    /// So many different threads must be found in an initializer.
    private static final int THREADS_MIN = 8;

    private static final int STACKS_PER_LOOK = 32;

    private final NodeId node;
    private final int processors;

    /// The ids of those threads, by function.
    private final Map<String, Set<Long>> initializing = new HashMap<>();

    private final Set<String> warned = new HashSet<>();

    PooledThreadLocals(NodeId node, int processors) {
        this.node = node;
        this.processors = processors;
    }

    /// Reads only the stacks of threads that run their first call, and only while there are more than processors.
    void look(List<Execution> running) {
        running.stream()
                .filter(each ->
                        each.thread() instanceof PooledThread && !each.needs().hasMaxPerNode())
                .collect(Collectors.groupingBy(each -> each.function().name()))
                .forEach((function, calls) -> {
                    if (calls.size() > processors && !warned.contains(function)) {
                        look(function, calls);
                    }
                });
    }

    private void look(String function, List<Execution> calls) {
        Set<Long> found = initializing.computeIfAbsent(function, _ -> new HashSet<>());
        List<PooledThread> unseen = calls.stream()
                .map(each -> (PooledThread) Objects.requireNonNull(each.thread()))
                .filter(each -> each.isNew() && !found.contains(each.threadId()))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(unseen); // many may still wait before they reach the initializer
        unseen.stream()
                .limit(STACKS_PER_LOOK)
                .filter(ThreadLocalWatch::initializes)
                .forEach(each -> found.add(each.threadId()));
        if (found.size() >= THREADS_MIN) {
            warned.add(function);
            LOG.warn(
                    "HYP-RUN-020 {} runs on {} pooled threads of node {}, because its calls wait, and each thread builds"
                            + " its own value of a ThreadLocal. If that takes much time or memory, declare maxPerNode = {}",
                    function,
                    calls.size(),
                    node,
                    processors);
        }
    }
}
