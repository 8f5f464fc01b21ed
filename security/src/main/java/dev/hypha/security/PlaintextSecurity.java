package dev.hypha.security;

import java.net.InetAddress;
import java.util.Optional;

/// Uses no encryption and no authentication. For nodes on one machine.
///
/// Refuses every address except loopback with `HYP-SEC-001`, unless it was created by [#insecure]. A peer on
/// loopback, in this process or at the other end of a Unix socket is [Identity#LOCAL] or a user of this machine;
/// every other peer is [Identity#ANONYMOUS].
public final class PlaintextSecurity implements SecurityProvider {
    private final boolean insecure;
    private final Optional<SocketCheck> socketCheck;

    private PlaintextSecurity(boolean insecure, Optional<SocketCheck> socketCheck) {
        this.insecure = insecure;
        this.socketCheck = socketCheck;
    }

    /// Allows plaintext only on loopback. Every user of this machine can connect over TCP.
    ///
    /// @return the provider
    public static PlaintextSecurity loopbackOnly() {
        return new PlaintextSecurity(false, Optional.empty());
    }

    /// Allows plaintext only on loopback, and only with processes of this process's user. It asks the operating system
    /// for each TCP connection, by `/proc/net` or `lsof`, so peers need no setting.
    ///
    /// @return the provider
    /// @throws SecurityRefusal if the system has neither, as on Windows (`HYP-SEC-039`)
    public static PlaintextSecurity ownUserOnly() {
        SocketCheck check = OwnUserCheck.ofThisSystem()
                .orElseThrow(() -> new SecurityRefusal(
                        "HYP-SEC-039",
                        "this system does not say which user is at the other end of a TCP connection, by /proc/net or"
                                + " lsof; use certificates to keep other users out"));
        return new PlaintextSecurity(false, Optional.of(check));
    }

    /// Allows plaintext on any network. Everyone who can reach a port can run any function, and everyone on the
    /// path can read all data.
    ///
    /// @return the provider
    public static PlaintextSecurity insecure() {
        return new PlaintextSecurity(true, Optional.empty());
    }

    @Override
    public Optional<SocketCheck> socketCheck() {
        return socketCheck;
    }

    @Override
    public void checkListen(InetAddress address) {
        check(address, "accept connections at");
    }

    @Override
    public void checkConnect(InetAddress address) {
        check(address, "connect to");
    }

    @Override
    public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
        return switch (evidence) {
            case PeerEvidence.SameProcess() -> Identity.LOCAL;
            case PeerEvidence.User(var user, var same, var _) -> {
                if (!same && !insecure) {
                    throw new SecurityRefusal(
                            "HYP-SEC-002",
                            "plaintext refuses " + claim.node() + " at a Unix socket: it runs as the user " + user
                                    + ", not as this process's own; run both as one user or configure TLS");
                }
                yield user.isEmpty() ? Identity.LOCAL : Identity.ofUser(user);
            }
            case PeerEvidence.Network(var address, var _) -> {
                check(address, "talk to");
                yield address.isLoopbackAddress() ? Identity.LOCAL : Identity.ANONYMOUS;
            }
        };
    }

    private void check(InetAddress address, String what) {
        if (!insecure && !address.isLoopbackAddress()) {
            throw new SecurityRefusal(
                    "HYP-SEC-001",
                    "plaintext refuses to " + what + " " + address.getHostAddress()
                            + ", which is not a loopback address: use 127.0.0.1 or a Unix socket, configure TLS, or allow plaintext"
                            + " on the network explicitly with 'insecure'");
        }
    }
}
