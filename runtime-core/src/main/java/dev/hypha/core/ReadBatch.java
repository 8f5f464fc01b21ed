package dev.hypha.core;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Starts the calls that arrive in one read of a connection, after all its frames are read. Used only by the event
/// loop.
final class ReadBatch {
    private final Admission admission;
    private @Nullable RemoteExecution first;
    private List<RemoteExecution> more = new ArrayList<>();

    ReadBatch(Admission admission) {
        this.admission = admission;
    }

    void add(RemoteExecution execution) {
        if (first == null) {
            first = execution;
        } else {
            more.add(execution);
        }
    }

    /// A single call is started from here. Several calls are started from a virtual thread: it is cheaper to schedule
    /// virtual threads from there, and all of them are scheduled before the first one has an outcome to send.
    void start() {
        @Nullable RemoteExecution head = first;
        if (head == null) {
            return;
        }
        if (more.isEmpty()) {
            admission.startThread(head);
        } else {
            List<RemoteExecution> rest = more;
            List<RemoteExecution> next = new ArrayList<>(rest.size());
            Thread.startVirtualThread(() -> {
                admission.startThread(head);
                rest.forEach(admission::startThread);
            });
            more = next;
        }
        first = null; // last: after an error the calls still hold their slots, and must be started later
    }
}
