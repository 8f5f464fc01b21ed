package dev.hypha.processes.internal.node;

import dev.hypha.spi.internal.NodeLog;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Counts why the children of a node have ended, and remembers the latest. Thread safe.
final class EndedChildren {
    private static final Logger LOG = NodeLog.of(EndedChildren.class);

    /// Of faults, and as many of other ends, so that routine does not push a crash out.
    private static final int KEPT = 10;

    private final Map<String, Long> counts = new TreeMap<>();
    private final Deque<ProcessReport.ChildEnd> faults = new ArrayDeque<>();
    private final Deque<ProcessReport.ChildEnd> others = new ArrayDeque<>();

    /// Each count begins at zero, so that an alert sees the first crash as an increase.
    EndedChildren() {
        Stream.of(EndReason.values()).forEach(each -> counts.put(each.text(), 0L));
    }

    void add(ProcessReport.ChildStatus child, EndReason reason, String detail) {
        if (reason.isFault) {
            LOG.warn(
                    "HYP-PROC-001 the process {} of {} has ended{}: {}",
                    child.pid(),
                    child.className(),
                    child.task().map(id -> " in task " + id).orElse(""),
                    detail);
        }
        synchronized (this) {
            counts.merge(reason.text(), 1L, Long::sum);
            Deque<ProcessReport.ChildEnd> latest = reason.isFault ? faults : others;
            latest.add(new ProcessReport.ChildEnd(child, Instant.now(), reason.text(), reason.isFault, detail));
            if (latest.size() > KEPT) {
                latest.remove();
            }
        }
    }

    synchronized Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    synchronized List<ProcessReport.ChildEnd> latest() {
        return Stream.concat(faults.stream(), others.stream())
                .sorted(Comparator.comparing(ProcessReport.ChildEnd::at).reversed())
                .toList();
    }
}
