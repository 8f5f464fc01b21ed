package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.PeerGate;
import dev.hypha.core.internal.code.Agreements;
import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.core.internal.inspection.CoarseClock;
import dev.hypha.core.internal.inspection.Listeners;
import dev.hypha.core.internal.inspection.MeasuredCodec;
import dev.hypha.core.internal.inspection.NodeEvents;
import dev.hypha.core.internal.support.Timers;
import dev.hypha.security.Identity;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.transport.Hello;
import dev.hypha.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The lowest layer of a node: its identity, settings, status, code, clock and services. It knows no call, queue or
/// peer, so every part may use it.
final class NodeBase {
    private final NodeSpec spec;
    private final DistributedRuntime runtime;
    private final NodeFacts facts;
    private final Hello hello;
    private final Unit classPath;
    private final Agreements agreements;
    private final NodeUnits units;
    private final NodeEvents events;
    private final Timers timers;
    private final CoarseClock clock = new CoarseClock();
    private final Guard guard;
    private final Gossip gossip = new Gossip();
    private final NodeServices services;
    private final NodeFiles files;
    private final Propagators propagators;
    private final NodeStatus status = new NodeStatus();
    private volatile TaskCheckpointSink checkpointSink = TaskCheckpointSink.NONE;
    private volatile List<String> logContextKeys = List.of();
    private volatile Duration reconnectGrace = Duration.ZERO;
    private volatile @Nullable PeerGate peerGate;
    private volatile boolean sendsNoCalls;

    /// @param runtime the node as tasks see it
    /// @param bridge the node as libraries see it
    NodeBase(NodeSpec spec, DistributedRuntime runtime, NodeBridge bridge) {
        Launcher.current().ifPresent(Launcher::checkNewNode);
        this.spec = spec;
        this.runtime = runtime;
        this.propagators = Propagators.ofNode(spec.bindings());
        NodeSpec.NodeIdentity identity = spec.identity();
        this.facts = new NodeFacts(spec);
        this.hello = new Hello(
                identity.cluster(),
                identity.id(),
                ThreadLocalRandom.current().nextLong(),
                System.currentTimeMillis(),
                identity.runsCalls(),
                facts.claimed().labels(),
                facts.claimed().taints(),
                spec.catalogues().fingerprint());
        BoundFunctions functions = new BoundFunctions(
                identity.id(),
                spec.catalogues().functions(),
                spec.bindings(),
                spec.options().slowInline().toNanos());
        @Nullable
        Listeners listeners = Listeners.of(identity.id(), spec.observation().listeners());
        this.events = new NodeEvents(identity.id(), listeners);
        ValueCodec values = listeners == null ? spec.values() : new MeasuredCodec(spec.values());
        ValueCodec results = spec.values() instanceof ForyCodec fory ? fory.renewing() : values;
        this.classPath = new Unit("", spec.catalogues(), functions, values, results, Catalogues.context());
        this.agreements = new Agreements(spec.values(), values);
        this.units = new NodeUnits(this, classPath);
        this.timers = new Timers(identity.id().name());
        this.guard = new Guard(identity.id(), facts, functions.size(), events, spec.authorizer(), this::identity);
        this.services = new NodeServices(this, bridge);
        this.files = new NodeFiles(identity.id(), values, () -> services.find(FileCarrier.SERVICE));
    }

    // ---- the identity of the node

    NodeId id() {
        return spec.identity().id();
    }

    private Identity identity() {
        return services.environment().security().self().map(SpiffeId::identity).orElse(Identity.LOCAL);
    }

    Hello hello() {
        return hello;
    }

    /// The claimed and proven labels of the node, and its taints.
    NodeFacts facts() {
        return facts;
    }

    LabelProof proof() {
        return spec.proof();
    }

    Optional<Instant> certificateExpiry() {
        return spec.observation().certificateExpiry().get();
    }

    NodeFiles files() {
        return files;
    }

    NodeStatus status() {
        return status;
    }

    NodeOptions options() {
        return spec.options();
    }

    /// The node as programs see it.
    NodeInfo self() {
        boolean leaving = status.isDraining() || status.isRetired();
        return infoIn(
                status.isClosed() ? NodeInfo.State.LEFT : leaving ? NodeInfo.State.DRAINING : NodeInfo.State.ACTIVE);
    }

    /// The node as a destination for its own calls. It accepts them until it is closed, so that draining calls
    /// can continue.
    NodeInfo selfAsCandidate() {
        return infoIn(status.isClosed() ? NodeInfo.State.LEFT : NodeInfo.State.ACTIVE);
    }

    private NodeInfo infoIn(NodeInfo.State state) {
        return new NodeInfo(
                id(), facts.labels(), facts.claimed().taints(), spec.identity().runsCalls(), true, state);
    }

    // ---- calls that run here

    Unit classPath() {
        return classPath;
    }

    NodeUnits units() {
        return units;
    }

    /// The functions of the class path.
    BoundFunctions functions() {
        return classPath.functions();
    }

    Guard guard() {
        return guard;
    }

    /// Returns why this node currently does not start a call of a function, or null if it does.
    @Nullable
    Failure refusalToStart(FunctionDescriptor<?, ?> function, boolean local) {
        return status.isDraining() ? draining() : status.fenceRefusal(function, local);
    }

    /// The failure of calls that this node does not start because it drains.
    Failure draining() {
        return OutcomeFrame.draining(id());
    }

    /// The failure of calls for which this node has no room.
    Failure full() {
        return new Failure.Rejected(id(), Duration.ofMillis(options().retryAfterMillis()));
    }

    /// The runtime with which tasks spawn calls.
    DistributedRuntime runtime() {
        return runtime;
    }

    // ---- calls that this node spawns

    Propagators propagators() {
        return propagators;
    }

    /// What a call takes from this thread, and from its parent.
    CallerContext contextFor(Call<?> call, CallerContext ofParent) {
        return logContextKeys.isEmpty() && propagators.isEmpty() && ofParent.isEmpty()
                ? CallerContext.NONE
                : new CallerContext(ofParent.entriesWith(logContextKeys), propagators.captureFor(call.function()));
    }

    void logContextKeys(List<String> keys) {
        logContextKeys = keys;
    }

    TaskCheckpointSink checkpointSink() {
        return checkpointSink;
    }

    void keepCheckpointsIn(TaskCheckpointSink sink) {
        checkpointSink = sink;
    }

    // ---- used by both

    Duration reconnectGrace() {
        return reconnectGrace;
    }

    void reconnectGrace(Duration grace) {
        reconnectGrace = grace;
    }

    Transport transport() {
        return spec.transport();
    }

    /// The codec of the class path, and of connections.
    ValueCodec values() {
        return classPath.values();
    }

    Gossip gossip() {
        return gossip;
    }

    NodeServices services() {
        return services;
    }

    NodeEvents events() {
        return events;
    }

    Timers timers() {
        return timers;
    }

    CoarseClock clock() {
        return clock;
    }

    Agreements agreements() {
        return agreements;
    }

    void peerGate(@Nullable PeerGate gate) {
        peerGate = gate;
    }

    /// Passes the [PeerGate], if there is one.
    void awaitPeers(boolean needsAll) {
        @Nullable PeerGate gate = peerGate;
        if (gate != null) {
            gate.pass(needsAll);
        }
    }

    /// The same for a call. One that may run anywhere, or that names its node, takes the connections as they come.
    void awaitPeers(Call<?> call) {
        if (peerGate != null) {
            Placement placement = call.placement();
            awaitPeers(placement.rejecting()
                    || (placement.rules().node().isEmpty()
                            && (call.options().idempotencyKey().isPresent()
                                    || !(placement.strategy() instanceof Strategy.LeastLoaded)
                                    || !placement.rules().preferred().isEmpty())));
        }
    }

    void sendNoCalls() {
        sendsNoCalls = true;
    }

    /// Whether this is the node of a dry run.
    boolean sendsNoCalls() {
        return sendsNoCalls;
    }
}
