package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.worker.Route;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportException;
import java.io.IOException;
import java.time.Duration;

/// Connects the program to a worker on a host: directly if its port answers, and otherwise through its carrier. Thread
/// safe.
final class RouteFromProgram implements Route {
    /// What a port gets beyond some round trips of the carrier, whose way is never shorter.
    private static final Duration SLACK = Duration.ofMillis(100);

    private static final int ROUND_TRIPS = 3;

    /// For a port that has answered before.
    private static final Duration PATIENCE_MAX = Duration.ofSeconds(5);

    private final Endpoint.Tcp direct;
    private final Duration patience;
    private final TunnelEntrance tunnel;
    private volatile boolean wasDirect;
    private volatile boolean hasTriedTunnel;
    private volatile boolean wasSilent;
    private volatile boolean hasStranger;

    RouteFromProgram(Endpoint.Tcp direct, Duration roundTrip, TunnelEntrance tunnel) {
        this.direct = direct;
        this.patience = roundTrip.multipliedBy(ROUND_TRIPS).plus(SLACK);
        this.tunnel = tunnel;
    }

    @Override
    public Connection connect(Dialler dialler) throws InterruptedException {
        if (!hasStranger && answers()) {
            try {
                Connection connection = dialler.connect(direct);
                wasDirect = true;
                return connection;
            } catch (TransportException e) {
                // A private address may be that of a machine in the user's own network, but a busy worker is silent
                // too.
                boolean mayBeBusy = e.code() == TransportException.Code.HANDSHAKE_TIMEOUT && !wasSilent;
                wasSilent = true;
                hasStranger = !wasDirect && !mayBeBusy;
            }
        }
        hasTriedTunnel = true;
        return dialler.connect(tunnel.endpoint());
    }

    private boolean answers() {
        try {
            Route.probe(direct, wasDirect ? PATIENCE_MAX : patience);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// The client may use a direct connection a moment before this object knows of it.
    boolean isTunnelled() {
        return hasTriedTunnel && !wasDirect;
    }

    /// The proof of the worker's end on a host that takes no logins. A firewall may refuse too, so the port must have
    /// answered before.
    boolean isRefused() {
        try {
            if (wasDirect) {
                Route.probe(direct, PATIENCE_MAX);
            }
            return false;
        } catch (IOException e) {
            return new TransportException(TransportException.Code.UNREACHABLE, direct.toString(), "no answer", e)
                    .isRefusedByHost();
        }
    }
}
