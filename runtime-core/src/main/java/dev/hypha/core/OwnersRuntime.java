package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.NodeId;
import dev.hypha.NodeIncarnation;
import dev.hypha.NodeInfo;
import dev.hypha.TaskId;
import dev.hypha.core.internal.caller.Handle;
import dev.hypha.core.internal.caller.ScopeWindow;
import dev.hypha.core.internal.caller.StartRate;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/// A node's runtime whose calls are made on behalf of the owner of some work.
final class OwnersRuntime implements DistributedRuntime, NodeServices.Owner {
    private final NodeParts parts;
    private final Node node;
    private final List<Identity> owner;

    OwnersRuntime(NodeParts parts, Owner owner) {
        this.parts = parts;
        this.node = (Node) parts.base().runtime();
        this.owner = owner.chain();
    }

    @Override
    public <R> JoinHandle<R> spawn(Call<R> call) {
        return spawn(call, TimeLimit.NONE, null);
    }

    private <R> Handle<R> spawn(Call<R> call, TimeLimit limit, @Nullable StartRate rate) {
        SpawnedCall<R> spawned = newCall(call, false);
        if (rate != null) {
            spawned.extras().limitBy(rate);
        }
        parts.dispatcher().spawn(spawned, limit);
        return spawned;
    }

    @Override
    public TaskId detach(Call<?> call) {
        if (call.function().declaredOptions().hasFiles()) {
            return node.detach(call); // which refuses it
        }
        SpawnedCall<?> spawned = newCall(call, true);
        parts.dispatcher().spawn(spawned, TimeLimit.NONE);
        return spawned.id();
    }

    private <R> SpawnedCall<R> newCall(Call<R> call, boolean detached) {
        SpawnedCall<R> spawned = node.newCall(call, detached);
        spawned.actForOwner(owner);
        return spawned;
    }

    @Override
    public <R> JoinScope<R> scope(int window) {
        return node.scope(ScopeWindow.fixed(window), this::spawn);
    }

    @Override
    public <R> JoinScope<R> scope() {
        return node.scope(ScopeWindow.adaptive(), this::spawn);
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
    public Optional<NodeIncarnation> incarnationOf(NodeId id) {
        return node.incarnationOf(id);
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
