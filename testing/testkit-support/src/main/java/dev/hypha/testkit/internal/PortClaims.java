package dev.hypha.testkit.internal;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;

/// Finds the ports of `FreePorts`, also for modules that cannot have the functions of `testkit` on their class path.
///
/// A port is not returned again while its server starts, also not in another process. For that, ports are even, and the
/// process holds the UDP port above each of its last 500.
public final class PortClaims {
    private static final int FIRST = 15_000;
    private static final int END = 30_000;
    private static final int MOST_CLAIMS = 500;
    private static final Queue<DatagramSocket> CLAIMS = new ArrayDeque<>();

    private PortClaims() {}

    /// Returns a port that is free on loopback, for TCP and for UDP.
    ///
    /// @return the port
    public static synchronized int next() {
        if (CLAIMS.size() == MOST_CLAIMS) {
            CLAIMS.remove().close();
        }
        while (true) {
            int port = 2 * ThreadLocalRandom.current().nextInt(FIRST / 2, END / 2);
            if (claim(port)) {
                return port;
            }
        }
    }

    /// The claim comes first, as the test of a port would disturb the server that it was given to.
    private static boolean claim(int port) {
        DatagramSocket claim;
        try {
            claim = new DatagramSocket(port + 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            return false;
        }
        if (isFree(port)) {
            CLAIMS.add(claim);
            return true;
        }
        claim.close();
        return false;
    }

    private static boolean isFree(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket tcp = new ServerSocket(port, 1, loopback);
                DatagramSocket udp = new DatagramSocket(port, loopback)) {
            return tcp.isBound() && udp.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
