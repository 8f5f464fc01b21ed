package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.bridge.BatchBoard;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.PeerGate;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.caller.ClosureCallers;
import dev.hypha.core.internal.caller.WaitReason;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.internal.RuntimeClosed;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The [NodeBridge] of one node. It is in this package so that it can reach all parts of the node.
final class LibraryBridge implements NodeBridge {
    private final NodeParts parts;
    private volatile List<NodeBridge> group = List.of(this);
    private volatile boolean isPartialMesh;
    private volatile boolean checksValues;
    private volatile Optional<BatchBoard> batches = Optional.empty();

    LibraryBridge(NodeParts parts) {
        this.parts = parts;
    }

    @Override
    public DistributedRuntime runtime() {
        return parts.base().runtime();
    }

    @Override
    public String cluster() {
        return parts.base().hello().cluster();
    }

    @Override
    public Map<String, String> settings() {
        return parts.base().services().environment().settings();
    }

    @Override
    public SecurityProvider security() {
        return parts.base().services().environment().security();
    }

    @Override
    public String listenHost() {
        return parts.base().services().environment().listenHost();
    }

    @Override
    public String advertisedHost() {
        return parts.base().services().environment().advertisedHost();
    }

    @Override
    public ServiceMetrics metrics() {
        return parts.base().services().metrics();
    }

    @Override
    public <S> S service(String name, Class<S> type) {
        return type.cast(parts.base().services().get(name));
    }

    @Override
    public Optional<String> denial(Permission permission, Identity caller, String function) {
        return parts.base().services().denial(permission, caller, function);
    }

    @Override
    public Gate gate() {
        return parts.base().guard().gate();
    }

    @Override
    public Map<NodeId, PeerInfo> peers() {
        return parts.base().services().peers();
    }

    @Override
    public Map<NodeId, PeerInfo> peersWithAbsent() {
        return parts.base().services().peersWithAbsent();
    }

    @Override
    public boolean hasGrace() {
        return parts.base().reconnectGrace().isPositive();
    }

    @Override
    public OptionalLong featuresOf(NodeId worker) {
        @Nullable CallerLink link = parts.routing().destinations().linkTo(worker);
        return link == null
                ? OptionalLong.empty()
                : OptionalLong.of(link.connection().peer().features());
    }

    @Override
    public List<NodeInfo> nodesWithAmounts() {
        return parts.peers().nodesWithAmounts();
    }

    @Override
    public boolean send(String service, NodeId to, byte[] message) {
        return parts.base().services().send(service, to, message);
    }

    @Override
    public <R> JoinHandle<R> spawnOwn(Call<R> call) {
        return spawnAs(Owner.UNKNOWN, call);
    }

    @Override
    public <R> JoinHandle<R> spawnAs(Owner owner, Call<R> call) {
        return start(owner, call, false);
    }

    @Override
    public void detachOwn(Call<?> call) {
        var _ = start(Owner.UNKNOWN, call, true);
    }

    private <R> JoinHandle<R> start(Owner owner, Call<R> call, boolean detached) {
        if (parts.base().status().isClosed()) {
            throw RuntimeClosed.refusalOf(parts.base().id());
        }
        SpawnedCall<R> spawned = new SpawnedCall<>(
                call, parts.dispatcher(), parts.dispatcher().open().nextNumber(), null, detached);
        if (!owner.chain().isEmpty()) {
            spawned.actForOwner(owner.chain());
        }
        parts.dispatcher().start(spawned, TimeLimit.NONE);
        return spawned;
    }

    @Override
    public List<Identity> deniedOwners(String function) {
        Gate gate = parts.base().guard().gate();
        return ClosureCallers.current().lenient().stream()
                .filter(each -> gate.binds(each, function))
                .toList();
    }

    @Override
    public DistributedRuntime runtimeFor(Owner owner) {
        return owner.chain().isEmpty() ? runtime() : new OwnersRuntime(parts, owner);
    }

    @Override
    public void slowStart(boolean enabled) {
        parts.executions().queue().change((queue, _) -> queue.limits.slowStart(enabled));
    }

    @Override
    public void partialMesh(boolean isPartial) {
        isPartialMesh = isPartial;
    }

    @Override
    public boolean isPartialMesh() {
        return isPartialMesh;
    }

    @Override
    public void checkValues() {
        checksValues = true;
    }

    @Override
    public boolean checksValues() {
        return checksValues;
    }

    @Override
    public void showBatches(BatchBoard board) {
        batches = Optional.of(board);
    }

    @Override
    public Optional<BatchBoard> batches() {
        return batches;
    }

    @Override
    public void peerGate(Optional<PeerGate> gate) {
        parts.base().peerGate(gate.orElse(null));
    }

    @Override
    public void awaitPeers() {
        parts.base().awaitPeers(false);
    }

    @Override
    public boolean hasOpenCalls() {
        return parts.dispatcher().open().count() > 0;
    }

    @Override
    public int callsWithoutWorker() {
        return (int) parts.dispatcher().pending().all().stream()
                .filter(call -> call.known().waits().reason().orElse(null) instanceof WaitReason.ExpectedNode)
                .count();
    }

    @Override
    public void sendNoCalls() {
        parts.base().sendNoCalls();
    }

    @Override
    public Runnable expectJobSignal() {
        return parts.executions().host().programs().expectSignal();
    }

    @Override
    public Duration placementTimeout() {
        return parts.base().options().placementTimeout();
    }

    @Override
    public Map<String, Long> held() {
        return Holdings.of(parts.dispatcher(), parts.peers(), parts.executions());
    }

    @Override
    public UnitHost units() {
        return parts.unitHost();
    }

    @Override
    public CallHost calls() {
        return parts.callHost();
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
