package dev.hypha.bench.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/// Finds ports for the servers of a benchmark.
public final class Ports {
    private Ports() {}

    /// Ports of loopback that are free now.
    public static List<Integer> free(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }
        for (ServerSocket each : sockets) {
            each.close();
        }
        return sockets.stream().map(ServerSocket::getLocalPort).toList();
    }
}
