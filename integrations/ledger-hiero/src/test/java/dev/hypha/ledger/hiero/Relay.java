package dev.hypha.ledger.hiero;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Passes connections on to a port of loopback, unless it is cut.
final class Relay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(HieroMembers.freePort(), 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;

    Relay(int target) throws IOException {
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try {
                    Socket from = server.accept();
                    Thread.startVirtualThread(() -> serve(from, target));
                } catch (IOException e) {
                    // It is closed.
                }
            }
        });
    }

    private void serve(Socket from, int target) {
        try (from;
                Socket to = new Socket(InetAddress.getLoopbackAddress(), target)) {
            open.add(from);
            if (!cut) {
                Thread.startVirtualThread(() -> copy(to, from));
                copy(from, to);
            }
        } catch (IOException e) {
            // The member dials again.
        } finally {
            open.remove(from);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The member dials again.
        }
    }

    int port() {
        return server.getLocalPort();
    }

    void cut(boolean now) throws IOException {
        cut = now;
        for (Socket each : open) {
            each.close();
        }
    }

    @Override
    public void close() throws IOException {
        cut(true);
        server.close();
    }
}
