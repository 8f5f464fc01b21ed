package dev.hypha.core;

import dev.hypha.security.PlaintextSecurity;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.TcpRelay;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import dev.hypha.transport.internal.ManagedConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A client and its workers, with a grace. The client reaches each through a relay of its own.
final class RelayedNodes implements AutoCloseable {
    private static final NodeOptions OPTIONS =
            NodeOptions.DEFAULT.withDrainTimeout(Duration.ZERO).withPlacementTimeout(Duration.ofMillis(1));

    final Node client = start(TestNodes.CLIENT, OPTIONS);
    private final List<Worker> workers = new ArrayList<>();

    record Worker(Node node, TcpRelay relay) {}

    private static Node start(String name, NodeOptions options) {
        Node node = TestNodes.node(
                name, Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()), options);
        node.peers().reconnectGrace(Duration.ofMinutes(10));
        return node;
    }

    Worker add(String name, int slots) throws IOException {
        return add(name, slots, new TcpRelay.Filter() {});
    }

    Worker add(String name, int slots, TcpRelay.Filter filter) throws IOException {
        Node node = start(name, OPTIONS.withConcurrency(slots));
        Worker worker = new Worker(
                node,
                new TcpRelay(((Endpoint.Tcp) node.listen(new Endpoint.Tcp("127.0.0.1", 0))).port(), () -> filter));
        workers.add(worker);
        client.peers().add(new Endpoint.Tcp("127.0.0.1", worker.relay.port()));
        Await.until(
                "the connection", () -> client.parts().routing().destinations().linkTo(node.id()) != null);
        return worker;
    }

    CallerLink link(Worker worker) {
        return client.peers()
                .links()
                .filter(each -> each.peerId().equals(worker.node.id()))
                .findAny()
                .orElseThrow();
    }

    long resumptions(Worker worker) {
        return ManagedConnection.of(link(worker).connection()).counts().resumptions();
    }

    /// Takes the network away, and gives both sides membership's verdict.
    void isolate(Worker worker) throws IOException {
        worker.relay.cut(true);
        client.peers().dead(worker.node.id(), "it did not answer in time");
        worker.node.peers().dead(client.id(), "it did not answer in time");
        Await.until(
                "the verdict",
                () -> client.parts()
                        .routing()
                        .destinations()
                        .find(worker.node.id())
                        .isAwaitedFor(TestFunctionsCalls.whereAmI()));
    }

    void heal(Worker worker) throws IOException {
        client.peers().alive(worker.node.id());
        worker.relay.cut(false);
    }

    @Override
    public void close() throws IOException {
        client.kill();
        for (Worker each : workers) {
            each.node.kill();
            each.relay.close();
        }
    }
}
