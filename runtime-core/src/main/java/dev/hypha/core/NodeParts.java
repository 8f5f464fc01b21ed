package dev.hypha.core;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.core.internal.channels.ChannelLink;
import dev.hypha.transport.Transport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Creates the parts of one node, from the lowest layer up, and gives each its collaborators. Only what presents the
/// whole node gets this object: the [Node], and its views for operators and libraries.
final class NodeParts {
    private final NodeBase base;
    private final TaskRecords records;
    private final CallerFailures failures;
    private final Executions executions;
    private final Peers peers;
    private final Dispatcher dispatcher;
    private final UnsentCalls unsent;
    private final Fencing fencing;
    private final Departure departure;
    private final LibraryUnitHost unitHost;
    private final LibraryCallHost callHost;

    /// @param runtime the node as tasks see it
    /// @param freeing frees everything that the node holds, and ends its transport with the given action
    NodeParts(NodeSpec spec, DistributedRuntime runtime, Consumer<Consumer<Transport>> freeing) {
        ToRouting toRouting = new ToRouting();
        this.base = new NodeBase(spec, runtime, new LibraryBridge(this));
        this.records = new TaskRecords();
        this.failures = new CallerFailures(base.id());
        this.executions =
                new Executions(base, spec.identity().resources(), records, new Channels(base, toRouting), toRouting);
        this.peers = new Peers(base, executions);
        this.dispatcher = new Dispatcher(base, peers.routing(), executions, failures);
        this.unsent = new UnsentCalls(executions, peers, dispatcher.pending());
        this.fencing = new Fencing(base, executions, peers);
        this.departure = new Departure(base, executions, dispatcher, peers, freeing);
        this.unitHost = new LibraryUnitHost(base, executions, peers.routing(), spec.bindings());
        this.callHost = new LibraryCallHost(base, executions, dispatcher, unitHost, spec.bindings());
        executions.evictions().changed(spec.identity().taints());
        base.facts().watch(peers::changed);
        base.services().metrics().provideEach(NodeHealth.METRIC, peers.routing().health()::counts);
    }

    /// Connects the callee's side to the [Routing], which is created after it.
    private final class ToRouting implements Executions.Listener, Channels.Links {
        @Override
        public void stuckChanged() {
            routing().destinations().changed();
        }

        @Override
        public void processorIdle() {
            routing().balancing().idle(null);
        }

        @Override
        public @Nullable ChannelLink linkTo(NodeId other) {
            return routing().destinations().linkTo(other);
        }

        @Override
        public void whenChanged(Runnable action, long timeoutNanos) {
            routing().destinations().whenChanged(action, timeoutNanos);
        }
    }

    NodeBase base() {
        return base;
    }

    TaskRecords records() {
        return records;
    }

    CallerFailures failures() {
        return failures;
    }

    Executions executions() {
        return executions;
    }

    Peers peers() {
        return peers;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    UnsentCalls unsent() {
        return unsent;
    }

    Fencing fencing() {
        return fencing;
    }

    Departure departure() {
        return departure;
    }

    LibraryUnitHost unitHost() {
        return unitHost;
    }

    LibraryCallHost callHost() {
        return callHost;
    }

    Routing routing() {
        return peers.routing();
    }
}
