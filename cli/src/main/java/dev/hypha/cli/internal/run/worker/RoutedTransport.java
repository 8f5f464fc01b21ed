package dev.hypha.cli.internal.run.worker;

import dev.hypha.spi.NodeReadings.TransportReadings;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.Transport;
import dev.hypha.transport.TransportException;
import java.util.Optional;
import java.util.function.Function;

/// Dials each worker by the route that works from here. Membership and placement know only the endpoint that it
/// advertises.
///
/// @param routes by that endpoint; empty for one that is not in the list of workers
record RoutedTransport(Transport sockets, Function<Endpoint, Optional<Route>> routes) implements Transport {
    private static final int PORTS_TRIED = 256;
    private static final int PORT_MAX = 65_535;

    @Override
    public Connection connect(Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers)
            throws InterruptedException {
        // Gossip may be ahead of the list. The next attempt comes sooner than a firewall lets this one fail.
        Route route = routes.apply(endpoint)
                .orElseThrow(() -> new TransportException(
                        TransportException.Code.UNREACHABLE, endpoint.toString(), "the run has no worker there", null));
        return route.connect(chosen -> sockets.connect(chosen, self, values, handlers));
    }

    /// Takes the next port if that of `--port` is taken, because a scheduler may put several workers on one machine.
    @Override
    public Listener listen(Endpoint endpoint, Hello self, ValueCodec values, FrameHandler.Factory handlers) {
        Endpoint.Tcp first = (Endpoint.Tcp) endpoint;
        int last = first.port() == 0 ? 0 : Math.min(PORT_MAX, first.port() + PORTS_TRIED - 1);
        for (int port = first.port(); ; port++) {
            try {
                Listener listener = sockets.listen(new Endpoint.Tcp(first.host(), port), self, values, handlers);
                if (port != first.port()) {
                    System.err.println("port " + first.port() + " is taken, so this worker listens at " + port);
                }
                return listener;
            } catch (TransportException e) {
                if (e.code() != TransportException.Code.CANNOT_BIND || port == last) {
                    throw e;
                }
            }
        }
    }

    @Override
    public TransportReadings readings() {
        return sockets.readings();
    }

    @Override
    public void close() {
        sockets.close();
    }

    @Override
    public void abort() {
        sockets.abort();
    }
}
