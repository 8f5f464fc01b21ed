package dev.hypha.core.internal.bridge;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// A library's access to one node. What a library needs of a node is added here: a method of the public
/// `NodeServices` could never change again. Thread safe.
public interface NodeBridge {
    /// Returns the bridge to the node of a runtime.
    ///
    /// @param runtime one of Hypha's runtimes; of a local one, the first node counts
    /// @return the same object on each call
    /// @throws IllegalArgumentException if the runtime is not Hypha's own
    static NodeBridge of(DistributedRuntime runtime) {
        return BridgeLookup.find(runtime);
    }

    /// The runtime of the node, as its calls see it.
    DistributedRuntime runtime();

    /// The name of its cluster.
    String cluster();

    /// The checked values of the configured sections by key, such as `coordination.folder`.
    Map<String, String> settings();

    /// What secures the node's connections.
    SecurityProvider security();

    /// The address at which the node listens.
    String listenHost();

    /// The address at which other nodes reach it.
    String advertisedHost();

    /// Where libraries put their measurements.
    ServiceMetrics metrics();

    /// Returns a `NodeService` of the node, and starts it if necessary.
    ///
    /// @throws IllegalStateException if its artifact is missing, or the node is closed
    <S> S service(String name, Class<S> type);

    /// Asks the node's policy, and counts a denial.
    ///
    /// @param function the name that the policy's rules match
    /// @return the message of the denial, or empty if the access is allowed
    Optional<String> denial(Permission permission, Identity caller, String function);

    /// Decides requests about stored work, and records them.
    Gate gate();

    /// A snapshot of the connected nodes and clients that can exchange messages.
    Map<NodeId, PeerInfo> peers();

    /// The same, with those that are silent, and whose connections wait for their grace.
    Map<NodeId, PeerInfo> peersWithAbsent();

    /// Whether this node offers a reconnect grace.
    boolean hasGrace();

    /// The feature bits that this node shares with a worker of any release; empty if that is not connected.
    OptionalLong featuresOf(NodeId worker);

    /// The nodes as placement sees them: with the labels for their processors and memory, which programs do not
    /// see.
    List<NodeInfo> nodesWithAmounts();

    /// Sends a message to the same service on another node, without waiting. Messages to one node arrive in order,
    /// unless a connection closes.
    ///
    /// @param message not empty; must not be changed afterwards
    /// @return false if there is no connection, or too much is queued; true does not guarantee arrival
    boolean send(String service, NodeId to, byte[] message);

    /// Spawns a call of the node itself. It has only the node's rights, belongs to no task that runs on this thread,
    /// and starts also while the node drains or its services leave.
    ///
    /// @throws IllegalStateException if the node is closed
    <R> JoinHandle<R> spawnOwn(Call<R> call);

    /// Spawns a call of stored work. It needs the rights of the work's owner too, as far as [Gate#bindingOf] says, and
    /// is otherwise like [#spawnOwn].
    <R> JoinHandle<R> spawnAs(Owner owner, Call<R> call);

    /// Like [#spawnOwn], for a call whose outcome nobody reads. A failure is logged.
    void detachOwn(Call<?> call);

    /// The node's runtime for the code of stored work. The calls that it spawns or detaches need the rights of the
    /// work's owner too, on any thread, as far as [Gate#bindingOf] says.
    DistributedRuntime runtimeFor(Owner owner);

    /// The owners of the work on this thread that are not among its callers, and that [Gate#binds] for a function.
    List<Identity> deniedOwners(String function);

    /// Runs calls that a library has stored.
    CallHost calls();

    /// Sets whether the node starts few calls of a function at first, and more while that pays. Called before it
    /// takes calls.
    void slowStart(boolean enabled);

    /// Sets whether workers may be unable to reach each other. Called before the node listens or connects.
    void partialMesh(boolean isPartial);

    /// Whether workers may be unable to reach each other, while clients reach all of them.
    boolean isPartialMesh();

    /// Makes libraries check the rules for values that are too slow to check outside of tests.
    void checkValues();

    /// Whether [#checkValues] was called.
    boolean checksValues();

    /// Lets the scopes and steps that begin from now on appear on a board, which must also be a listener of the node.
    void showBatches(BatchBoard board);

    /// The board of [#showBatches].
    Optional<BatchBoard> batches();

    /// Sets what the node passes before it uses other nodes.
    void peerGate(Optional<PeerGate> gate);

    /// Passes that gate, as a call does that may run anywhere.
    void awaitPeers();

    /// Whether a call that the node has spawned has no outcome yet.
    boolean hasOpenCalls();

    /// The calls of this node that no worker has, and that wait for one.
    int callsWithoutWorker();

    /// Lets the calls of the program stay on this node without an outcome, for a dry run. Those of libraries still
    /// run.
    void sendNoCalls();

    /// Prepares the node for a scheduler that sends SIGTERM to each of its processes. The outcomes of calls that
    /// have started programs then wait for a moment.
    ///
    /// @return what must run as soon as this JVM gets the signal
    Runnable expectJobSignal();

    /// How long its calls wait for a worker that is not connected.
    Duration placementTimeout();

    /// All that the node holds for calls, such as slots, credit and entries of tables. It is empty at rest.
    Map<String, Long> held();

    /// The node's units of code.
    UnitHost units();

    /// The nodes of the same local runtime, including this one. In a cluster, only this one.
    List<NodeBridge> group();

    /// Sets the [#group]. Called by the local runtime before it starts.
    void group(List<NodeBridge> nodes);
}
