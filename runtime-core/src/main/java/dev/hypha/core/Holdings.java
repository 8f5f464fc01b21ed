package dev.hypha.core;

import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.transport.Connection;
import dev.hypha.transport.internal.ManagedConnection;
import java.util.Map;
import java.util.TreeMap;

/// One reading of all that a node holds for calls, by which tests find leaks.
final class Holdings {
    private final Map<String, Long> held = new TreeMap<>();

    private Holdings() {}

    /// Returns the amounts that are not 0, by name.
    static Map<String, Long> of(Dispatcher dispatcher, Peers peers, Executions executions) {
        Holdings all = new Holdings();
        all.ofCaller(dispatcher, peers);
        all.ofCallee(executions);
        return all.held;
    }

    private void ofCaller(Dispatcher dispatcher, Peers peers) {
        add("open calls", dispatcher.open().count());
        add("pending calls", dispatcher.pending().all().size());
        peers.links().forEach(link -> {
            add("links with entries", link.outgoing().isEmpty() ? 0 : 1);
            add("load of links", link.outgoing().outstanding());
            ofConnection(link.connection());
        });
    }

    private void ofCallee(Executions executions) {
        add("executions", executions.all().size());
        NodeQueue queue = executions.queue();
        add("slots", queue.slots().taken());
        add("calls that wait", queue.waiting());
        add("resources", queue.read(it -> it.resources.inUse()));
        add("processors", queue.read(CallQueue::isIdle) ? 0 : 1);
        add("bytes of memory", executions.memory().held());
        add("running keys", executions.keys().running());
        for (CalleeSession session : executions.sessions()) {
            if (session.isClosed()) {
                add("closed sessions", 1);
            } else {
                ofConnection(session.connection());
            }
        }
    }

    private void ofConnection(Connection connection) {
        ManagedConnection.Flow flow = ManagedConnection.of(connection).flow();
        add("bytes of credit", flow.unconsumed());
        add("queued bytes", flow.queued());
    }

    private void add(String what, long amount) {
        if (amount != 0) {
            held.merge(what, amount, Long::sum);
        }
    }
}
