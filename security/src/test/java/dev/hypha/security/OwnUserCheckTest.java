package dev.hypha.security;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.internal.Installed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
@Tag("process")
@EnabledOnOs(OS.LINUX)
class OwnUserCheckTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private static void assumeInstalled(SocketTable table) {
        assumeTrue(table != SocketTable.LSOF || Installed.program("lsof").isPresent(), "needs lsof");
    }

    private static void check(SocketTable table, Socket socket) throws InterruptedException {
        new OwnUserCheck(table).check((InetSocketAddress) socket.getLocalSocketAddress(), (InetSocketAddress)
                socket.getRemoteSocketAddress());
    }

    @ParameterizedTest
    @EnumSource
    void bothEndsAdmitTheirOwnUser(SocketTable table) throws Exception {
        assumeInstalled(table);
        try (ServerSocket server = new ServerSocket(0, 0, LOOPBACK);
                Socket dialled = new Socket(LOOPBACK, server.getLocalPort());
                Socket accepted = server.accept()) {
            check(table, accepted);
            check(table, dialled);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anotherUserIsRefused(SocketTable table) throws Exception {
        assumeInstalled(table);
        assumeTrue(
                Installed.program("setpriv").isPresent()
                        && System.getProperty("user.name").equals("root"),
                "needs root and setpriv");
        try (ServerSocket server = new ServerSocket(0, 0, LOOPBACK)) {
            String connect = "exec cat </dev/tcp/127.0.0.1/" + server.getLocalPort();
            Process other = new ProcessBuilder("setpriv", "--reuid=65534", "bash", "-c", connect).start();
            try (Socket accepted = server.accept()) {
                SecurityRefusal refusal = assertThrows(SecurityRefusal.class, () -> check(table, accepted));
                assertHas(refusal.getMessage(), "HYP-SEC-039", "belongs to the user 65534", "--shared");
            } finally {
                other.destroyForcibly().waitFor();
            }
        }
    }

    /// What it has sent can still be read, and Linux may list its socket as root's.
    @Test
    void aPeerThatHasClosedItsSocketIsRefused() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 0, LOOPBACK)) {
            new Socket(LOOPBACK, server.getLocalPort()).close();
            try (Socket accepted = server.accept()) {
                SecurityRefusal refusal = assertThrows(SecurityRefusal.class, () -> check(SocketTable.PROC, accepted));
                assertHas(refusal.getMessage(), "lists none of its processes");
            }
        }
    }

    @Test
    void eachFormOfAnAddressInTheOutputOfLsofIsRead() {
        var ipv4 = new SocketTable.Row(new InetSocketAddress(LOOPBACK, 1), new InetSocketAddress(LOOPBACK, 2), "501");
        InetAddress six = InetAddress.ofLiteral("::1");
        var ipv6 = new SocketTable.Row(new InetSocketAddress(six, 1), new InetSocketAddress(six, 2), "0");
        assertEquals(
                List.of(ipv4, ipv4, ipv4, ipv6), SocketTable.ofLsof("""
                        p70
                        u501
                        f5
                        n*:1
                        n127.0.0.1:1->127.0.0.1:2
                        n[::127.0.0.1]:1->[::127.0.0.1]:2
                        n[::ffff:127.0.0.1]:1->[::ffff:127.0.0.1]:2
                        p71
                        u0
                        n[::1]:1->[::1]:2
                        """.lines().toList()));
    }
}
