package dev.hypha.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Admits a TCP connection only if the operating system lists the same user for both of its ends. The peer takes no
/// part in this, so programs of all releases pass.
final class OwnUserCheck implements SecurityProvider.SocketCheck {
    /// The other end has no user until its process has accepted it, and a table that changes may skip a row.
    private static final int LOOKS_MAX = 9;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

    private final SocketTable table;

    OwnUserCheck(SocketTable table) {
        this.table = table;
    }

    /// Finds the first table that lists a connection of this process to itself.
    ///
    /// @return empty if the system has none
    static Optional<OwnUserCheck> ofThisSystem() {
        for (SocketTable table : SocketTable.values()) {
            OwnUserCheck check = new OwnUserCheck(table);
            if (check.works()) {
                return Optional.of(check);
            }
        }
        return Optional.empty();
    }

    private boolean works() {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 0, loopback);
                Socket dialled = new Socket(loopback, server.getLocalPort());
                var _ = server.accept()) {
            var local = (InetSocketAddress) dialled.getLocalSocketAddress();
            var remote = (InetSocketAddress) dialled.getRemoteSocketAddress();
            for (int look = 0; look < LOOKS_MAX; look++) {
                if (users(local, remote).isPresent()) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void check(InetSocketAddress local, InetSocketAddress remote) throws InterruptedException {
        try {
            Optional<Users> found = users(local, remote);
            for (int look = 1; look < LOOKS_MAX && found.isEmpty(); look++) {
                Thread.sleep(FIRST_PAUSE.multipliedBy(1L << (look - 1)));
                found = users(local, remote);
            }
            Users users = found.orElseThrow(() -> refusal("the system lists none of its processes at the other end"));
            if (!users.there.equals(users.here)) {
                throw refusal("the other end belongs to the user " + String.join(", ", users.there));
            }
        } catch (IOException e) {
            throw refusal("the system has not said who is at the other end (" + e + ")");
        }
    }

    private record Users(Set<String> here, Set<String> there) {}

    /// Returns nothing unless both ends are listed.
    private Optional<Users> users(InetSocketAddress local, InetSocketAddress remote) throws IOException {
        List<SocketTable.Row> rows = table.at(remote.getPort());
        Users users = new Users(holders(rows, local, remote), holders(rows, remote, local));
        return users.here.isEmpty() || users.there.isEmpty() ? Optional.empty() : Optional.of(users);
    }

    private static Set<String> holders(List<SocketTable.Row> rows, InetSocketAddress local, InetSocketAddress remote) {
        return rows.stream()
                .filter(row -> row.local().equals(local) && row.remote().equals(remote))
                .map(SocketTable.Row::user)
                .collect(Collectors.toSet());
    }

    private static SecurityRefusal refusal(String why) {
        return new SecurityRefusal(
                "HYP-SEC-039",
                "the node admits only its own user, and " + why
                        + "; run both as one user, or start 'hypha dev' with --shared");
    }
}
