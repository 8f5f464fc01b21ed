package dev.hypha.testkit;

import dev.hypha.testkit.internal.PortClaims;

/// Finds ports for servers that cannot choose one themselves, and for nodes whose address must be known before they
/// start.
///
/// The ports lie below those that systems give to outgoing connections. A port from that range may be in use again
/// before the server starts.
///
/// A port is not returned again while its server starts, also not in another process.
public final class FreePorts {
    private FreePorts() {}

    /// Returns a port that is free on loopback, for TCP and for UDP.
    ///
    /// @return the port
    public static int next() {
        return PortClaims.next();
    }
}
