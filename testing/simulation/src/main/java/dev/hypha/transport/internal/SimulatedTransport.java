package dev.hypha.transport.internal;

import dev.hypha.security.PlaintextSecurity;
import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.standins.SerialExecutor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportException;
import dev.hypha.transport.TransportException.Code;
import dev.hypha.transport.TransportOptions;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The real connections of one node, with handshake, chunks, credit and pings, over [SimulatedLink]s.
@NullMarked
public final class SimulatedTransport implements Transport {
    private final String node;
    private final SimulatedNetwork network;
    private final TransportOptions options;
    private final SerialExecutor loop = new SerialExecutor(1, LoopThread.factory("loop"));
    private final Admission admission = new Admission();
    private final List<SimulatedLink> links = new ArrayList<>();
    private final List<FrameConnection> connections = new ArrayList<>();
    private @Nullable Setup accepting;
    private boolean closed;
    private boolean isSilent;

    /// Starts the event loop of a node. Others reach it at the memory endpoint with its name.
    public SimulatedTransport(String node, SimulatedNetwork network, TransportOptions options) {
        this.node = node;
        this.network = network;
        this.options = options;
    }

    String node() {
        return node;
    }

    SimulatedNetwork network() {
        return network;
    }

    SerialExecutor loop() {
        return loop;
    }

    /// Returns this node's ends of its connections.
    public List<SimulatedLink> links() {
        return List.copyOf(links);
    }

    /// Breaks all connections at one instant and makes no others, as the end of a process or of its machine does.
    public void unplug(boolean silently) {
        closed = true;
        isSilent = silently;
        links().forEach(silently ? link -> link.breakOff(true) : SimulatedLink::close);
    }

    /// Whether a connection is interrupted.
    public boolean waitsForSocket() {
        return connections.stream().anyMatch(each -> each.controls().counts().isInterrupted());
    }

    /// Ends also the connections that would wait for their grace.
    public void endConnections() {
        List.copyOf(connections)
                .forEach(each -> each.abort(new CloseReason(CloseReason.Kind.LOCAL, "the transport is closed")));
    }

    @Override
    public Listener listen(Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers) {
        accepting = setup(true, endpoint, self, values, handlers);
        network.listeners.put(endpoint, this);
        return new Listener() {
            @Override
            public Endpoint endpoint() {
                return endpoint;
            }

            @Override
            public void close() {
                accepting = null;
            }
        };
    }

    @Override
    public Connection connect(Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers)
            throws InterruptedException {
        return connect(endpoint, setup(false, endpoint, self, values, handlers));
    }

    private Connection connect(Endpoint endpoint, Setup setup) throws InterruptedException {
        SimulatedLink link = Scheduler.current().thread().atomically(() -> dial(endpoint, setup));
        try {
            return link.connection().opening().get();
        } catch (ExecutionException e) {
            throw (TransportException) Objects.requireNonNull(e.getCause());
        } catch (InterruptedException e) {
            link.close();
            throw e;
        }
    }

    private SimulatedLink dial(Endpoint endpoint, Setup setup) {
        SimulatedTransport other = network.listeners.get(endpoint);
        if (closed || other == null || other.closed || other.accepting == null) {
            throw new TransportException(
                    Code.UNREACHABLE,
                    endpoint.toString(),
                    "nobody listens",
                    closed || (other != null && other.isSilent) ? null : new ConnectException("refused"));
        }
        int number = ++network.connections;
        SimulatedLink link = add(setup, number);
        link.openWith(other.add(other.accepting, number));
        return link;
    }

    private Setup setup(
            boolean accepts, Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers) {
        return new Setup(
                        accepts,
                        endpoint.toString(),
                        self,
                        values,
                        handlers,
                        options,
                        PlaintextSecurity.loopbackOnly(),
                        admission)
                .withGrace(again -> connect(endpoint, again));
    }

    private SimulatedLink add(Setup setup, int number) {
        SimulatedLink link = new SimulatedLink(this, setup, number);
        links.add(link);
        FrameConnection connection = link.connection();
        connections.add(connection);
        var _ = connection.ended().thenRun(() -> connections.remove(connection));
        return link;
    }

    void forget(SimulatedLink link) {
        links.remove(link);
    }

    @Override
    public void close() {
        end(FrameConnection::close);
    }

    @Override
    public void abort() {
        end(FrameConnection::abort);
    }

    private void end(BiConsumer<FrameConnection, CloseReason> how) {
        closed = true;
        CloseReason reason = new CloseReason(CloseReason.Kind.LOCAL, "the transport is closed");
        List.copyOf(connections).forEach(each -> how.accept(each, reason));
        long end = System.nanoTime() + options.closeTimeout().toNanos();
        for (long pause = 100_000; !connections.isEmpty() && System.nanoTime() < end; pause += pause / 2) {
            Scheduler.current().pass(pause);
        }
        endConnections();
        links().forEach(SimulatedLink::close);
        loop.shutdown();
    }
}
