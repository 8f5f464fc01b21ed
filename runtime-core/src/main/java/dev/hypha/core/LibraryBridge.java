package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.transport.PeerInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The [NodeBridge] of one node. It is in this package so that it can reach all parts of the node.
final class LibraryBridge implements NodeBridge {
    private final NodeParts node;
    private final CallHost calls;
    private volatile List<NodeBridge> group = List.of(this);

    LibraryBridge(NodeParts node) {
        this.node = node;
        this.calls = new LibraryCallHost(node);
    }

    @Override
    public DistributedRuntime runtime() {
        return node.runtime();
    }

    @Override
    public String cluster() {
        return node.hello().cluster();
    }

    @Override
    public Map<String, String> settings() {
        return node.services().environment().settings();
    }

    @Override
    public SecurityProvider security() {
        return node.services().environment().security();
    }

    @Override
    public String listenHost() {
        return node.services().environment().listenHost();
    }

    @Override
    public String advertisedHost() {
        return node.services().environment().advertisedHost();
    }

    @Override
    public ServiceMetrics metrics() {
        return node.services().metrics();
    }

    @Override
    public <S> S service(String name, Class<S> type) {
        return type.cast(node.services().get(name));
    }

    @Override
    public Optional<String> denial(Permission permission, Identity caller, String function) {
        return node.services().denial(permission, caller, function);
    }

    @Override
    public Map<NodeId, PeerInfo> peers() {
        return node.services().peers();
    }

    @Override
    public OptionalLong featuresOf(NodeId worker) {
        @Nullable CallerLink link = node.peers().linkTo(worker);
        return link == null
                ? OptionalLong.empty()
                : OptionalLong.of(link.connection().peer().features());
    }

    @Override
    public List<NodeInfo> nodesWithAmounts() {
        return node.peers().nodesWithAmounts();
    }

    @Override
    public boolean send(String service, NodeId to, byte[] message) {
        return node.services().send(service, to, message);
    }

    @Override
    public <R> JoinHandle<R> spawnOwn(Call<R> call) {
        if (node.departure().isClosed()) {
            throw new IllegalStateException("HYP-RUN-001 the runtime of node " + node.id() + " is closed");
        }
        SpawnedCall<R> spawned =
                new SpawnedCall<>(call, node, node.dispatcher().open().nextNumber(), null, false);
        node.dispatcher().start(spawned, TimeLimit.NONE);
        return spawned;
    }

    @Override
    public void slowStart(boolean enabled) {
        node.executions().queue().change((queue, _) -> queue.limits().slowStart(enabled));
    }

    @Override
    public Map<String, Long> held() {
        return Holdings.of(node);
    }

    @Override
    public UnitHost units() {
        return node.units();
    }

    @Override
    public CallHost calls() {
        return calls;
    }

    @Override
    public List<NodeBridge> group() {
        return group;
    }

    @Override
    public void group(List<NodeBridge> nodes) {
        group = List.copyOf(nodes);
    }
}
