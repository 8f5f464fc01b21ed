package dev.hypha.testkit.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Causes faults in a [TestCluster] or a [ProcessCluster], and ends them.
///
/// Nodes are connected by byte streams, so no bytes are lost on an open connection. The network can only delay them
/// and break connections. The faults have these effects:
///
/// | fault | effect on the bytes of one direction |
/// |---|---|
/// | [#partition], [#isolate], [#oneWay] | held back, also the end of a stream; no new connections |
/// | [#pause] | held back in both directions, so the node seems to hang; unlike after SIGSTOP, its code runs |
/// | [#delay] | arrive later, in order |
/// | [#drop] | a loss delays all later segments by 200 ms, then doubling; 6 in a row break the connection |
/// | [#reset] | lost with their connection; both sides notice it at once |
/// | [#kill] | as for reset, and nothing leaves the node; connections are refused until [#restart] |
///
/// Bytes that were held back arrive after [#heal], unless their connection was closed in the meantime. A node
/// considers another one lost after 2 s without a message (see [TestCluster]), so shorter faults are only delays.
///
/// With a [grace][dev.hypha.cluster.ClusterRuntimeBuilder#reconnectGrace], connections resume after a reset,
/// and when a partition or a pause ends. Nodes do not wait for a killed node, unless they are cut off from it.
///
/// Faults are cumulative until [#heal]. They take effect at once, also for bytes that are not yet delivered. All
/// methods may be called from any thread.
public final class Faults {
    private final FaultyNodes cluster;
    private final FaultyNetwork network;

    Faults(FaultyNodes cluster, FaultyNetwork network) {
        this.cluster = cluster;
        this.network = network;
    }

    /// Cuts the cluster into groups that cannot reach each other.
    ///
    /// @param groups names of nodes; nodes that are in none of them form another group
    @SafeVarargs
    public final void partition(Collection<String>... groups) {
        List<Collection<String>> all = new ArrayList<>();
        List<String> rest = new ArrayList<>(cluster.names());
        for (Collection<String> group : groups) {
            group.forEach(this::check);
            rest.removeAll(group);
            all.add(group);
        }
        all.add(rest);
        for (int i = 0; i < all.size(); i++) {
            for (int j = 0; j < all.size(); j++) {
                if (i != j) {
                    cut(all.get(i), all.get(j));
                }
            }
        }
    }

    private void cut(Collection<String> senders, Collection<String> receivers) {
        senders.forEach(from -> receivers.forEach(to -> oneWay(from, to)));
    }

    /// Blocks one direction between two nodes; the other stays open.
    ///
    /// @param from the node whose bytes no longer arrive
    /// @param to the node that no longer receives them
    public void oneWay(String from, String to) {
        network.plan().cut(direction(from, to));
    }

    /// Cuts a node off from all others.
    ///
    /// @param node its name
    public void isolate(String node) {
        check(node);
        partition(List.of(node));
    }

    /// Makes a node look hung, until [#resume] or [#heal].
    ///
    /// @param node its name
    public void pause(String node) {
        check(node);
        cluster.pause(node);
    }

    /// Ends [#pause].
    ///
    /// @param node its name
    public void resume(String node) {
        check(node);
        cluster.resume(node);
    }

    /// Ends a node at once, as if its process had died. Its running calls are interrupted, because a thread
    /// cannot be killed; nothing that they send afterwards leaves the node.
    ///
    /// @param node its name; not that of the client
    public void kill(String node) {
        cluster.kill(node);
    }

    /// Restarts a node with the same name, a new incarnation and another port. If it is running, it is killed
    /// first.
    ///
    /// @param node its name
    public void restart(String node) {
        cluster.restart(node);
    }

    /// Drains a node, and waits until it has left the cluster.
    ///
    /// @param node its name
    /// @param timeout how long it waits for its calls before it cancels them
    /// @return true if all of them ended without being cancelled
    public boolean drain(String node, Duration timeout) {
        return cluster.drain(node, timeout);
    }

    /// Delays bytes.
    ///
    /// @param from the node that sends them
    /// @param to the node that receives them
    /// @param time the delay of each byte
    public void delay(String from, String to, Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("a delay must not be negative, was " + time);
        }
        network.plan().delay(direction(from, to), time);
    }

    /// Loses segments, which are then sent again. The seed determines which ones are lost.
    ///
    /// @param from the node that sends them
    /// @param to the node that receives them
    /// @param rate the share of lost segments, 0 to 1
    public void drop(String from, String to, double rate) {
        if (!(rate >= 0 && rate <= 1)) {
            throw new IllegalArgumentException("a rate is 0 to 1, was " + rate);
        }
        network.plan().drop(direction(from, to), rate);
    }

    /// Breaks all connections between two nodes once. The nodes connect again; with a grace, no call is lost.
    ///
    /// @param one a node
    /// @param other another
    public void reset(String one, String other) {
        network.reset(direction(one, other));
    }

    /// Ends all faults of the network and all pauses. Killed nodes stay dead.
    public void heal() {
        cluster.resumeAll();
        network.plan().heal();
    }

    private LinkDirection direction(String from, String to) {
        check(from);
        check(to);
        if (from.equals(to)) {
            throw new IllegalArgumentException("there is no network between " + from + " and itself");
        }
        return new LinkDirection(from, to);
    }

    private void check(String node) {
        if (!cluster.names().contains(node)) {
            throw new IllegalArgumentException("there is no node '" + node + "', only " + cluster.names());
        }
    }
}
