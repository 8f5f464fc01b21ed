package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeInfo;
import dev.hypha.TaskId;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.inspection.Listeners;
import dev.hypha.core.internal.inspection.SpawnObserver;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's runtime whose calls are made on behalf of the owner of some work.
final class OwnersRuntime implements DistributedRuntime, NodeServices.Owner {
    private final NodeParts parts;
    private final DistributedRuntime node;
    private final List<Identity> owner;

    OwnersRuntime(NodeParts parts, Owner owner) {
        this.parts = parts;
        this.node = parts.base().runtime();
        this.owner = owner.chain();
    }

    private boolean binds(Call<?> call) {
        return parts.base().guard().gate().binds(owner, call.function().name());
    }

    @Override
    public <R> JoinHandle<R> spawn(Call<R> call) {
        return binds(call) ? start(call, false) : node.spawn(call);
    }

    @Override
    public TaskId detach(Call<?> call) {
        boolean isRefused = call.function().declaredOptions().hasFiles();
        return binds(call) && !isRefused ? start(call, true).id() : node.detach(call);
    }

    private <R> JoinHandle<R> start(Call<R> call, boolean detached) {
        Dispatcher dispatcher = parts.dispatcher();
        dispatcher.checkSpawn();
        SpawnedCall<R> spawned = new SpawnedCall<>(
                parts.base().units().routed(call),
                dispatcher,
                dispatcher.open().nextNumber(),
                Execution.currentOrNull(),
                detached);
        @Nullable Listeners listeners = parts.base().events().listeners();
        if (listeners != null) {
            spawned.observer = new SpawnObserver(listeners.spawned(spawned));
        }
        List<Identity> all = Stream.concat(owner.stream(), spawned.callers().identities().stream())
                .toList();
        spawned.extras().actFor(Callers.of(all, all.getLast()));
        dispatcher.spawn(spawned, TimeLimit.NONE);
        return spawned;
    }

    @Override
    public <R> JoinScope<R> scope(int window) {
        return node.scope(window);
    }

    @Override
    public <R> JoinScope<R> scope() {
        return node.scope();
    }

    @Override
    public Explanation explain(Call<?> call) {
        return node.explain(call);
    }

    @Override
    public ExecutorService executor() {
        return node.executor();
    }

    @Override
    public NodeInfo self() {
        return node.self();
    }

    @Override
    public List<NodeInfo> nodes() {
        return node.nodes();
    }

    @Override
    public NodeServices services() {
        return parts.base().services();
    }

    @Override
    public void close() {
        node.close();
    }
}
