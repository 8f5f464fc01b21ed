package dev.hypha.cli.internal.ca;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.cli.Terminal;
import dev.hypha.security.internal.KeyIds;
import dev.hypha.security.internal.OwnKey;
import dev.hypha.security.internal.PeerTrust;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A cluster under load gets another authority as `docs/certificates.md` describes: no call is lost, and who was
/// shut out before stays out at every step.
@Timeout(600)
@Tag("long")
class AuthorityReplacementTest {
    private static final List<String> JOINED = List.of("worker-1", "worker-2");
    private static final List<String> ISSUED = List.of("worker-3", "caller");
    private static final String ALL = "@worker-1 @worker-2 @worker-3 @caller";

    @TempDir
    private Path folder;

    private final Map<String, WatchedMember> members = new LinkedHashMap<>();
    private final AtomicBoolean over = new AtomicBoolean();
    private final List<AtomicInteger> counts = new ArrayList<>();
    private final List<Outcome<Integer>> failed = new CopyOnWriteArrayList<>();
    private final List<Thread> load = new ArrayList<>();
    private Terminal terminal;
    private Terminal.Server first;

    /// Two nodes that have joined by tokens and renew by themselves, all the time, as their certificates live for
    /// two minutes; a node and a client whose certificates someone issues; a client that was shut out.
    @BeforeEach
    void start() {
        terminal = new Terminal(folder);
        terminal.succeed("ca init --cluster shop --dir @old");
        terminal.succeed("ca issue laptop --client --dir @old");
        terminal.succeed("ca revoke laptop --client --dir @old");
        first = terminal.serve("--dir @old");
        for (String name : JOINED) {
            String token =
                    terminal.succeed("ca token " + name + " --dir @old --lifetime 2m --server " + first.address());
            terminal.succeed("cert join --token " + token.strip());
        }
        terminal.succeed("ca issue worker-3 --dir @old");
        terminal.succeed("ca issue caller --client --dir @old");
        List<String> bound = new ArrayList<>();
        for (String name : List.of("worker-1", "worker-2", "worker-3", "caller")) {
            WatchedMember member = new WatchedMember(folder.resolve(name), JOINED.contains(name), List.copyOf(bound));
            members.put(name, member);
            member.runtime().endpoint().ifPresent(endpoint -> bound.add(endpoint.toString()));
        }
        awaitAll("has met the others", member -> usable(member) == 3);
        for (int i = 0; i < 4; i++) {
            AtomicInteger count = new AtomicInteger();
            counts.add(count);
            load.add(Thread.startVirtualThread(() -> call(count)));
        }
    }

    @AfterEach
    void stop() {
        over.set(true);
        new ArrayList<>(members.values()).reversed().forEach(WatchedMember::close);
        first.close();
    }

    @Test
    void noCallIsLostAndTheRevokedStayOut() throws Exception {
        awaitCalls();
        assertShutOut("laptop");

        terminal.succeed("ca init --cluster shop --dir @next");
        terminal.succeed("cert trust " + ALL + " --add @next");
        awaitAll("trusts both", member -> member.trusted() == 2);
        awaitCalls();
        assertShutOut("laptop");

        first.close();
        try (Terminal.Server second = terminal.serve("--dir @next --replaces @old")) {
            String missing = terminal.succeed("ca show --dir @next --replaces @old");
            assertEquals(
                    4,
                    missing.lines()
                            .filter(line -> line.startsWith("Still without"))
                            .count(),
                    missing);
            for (String name : JOINED) {
                terminal.succeed("cert renew @" + name + " --server " + second.address());
            }
            for (String name : ISSUED) {
                String client = name.equals("caller") ? " --client" : "";
                terminal.succeed("ca issue " + name + client + " --dir @next --force");
            }
            X509Certificate next =
                    Pem.certificates(folder.resolve("next/ca.pem")).getFirst();
            awaitAll(
                    "has a certificate of the new authority",
                    member ->
                            KeyIds.ofIssuer(member.certificate()).orElseThrow().equals(KeyIds.of(next)));
            awaitAll("has let all others in by new certificates", member -> hasSeenAll(member, next));
            awaitCalls();
            assertShutOut("laptop");

            String complete = terminal.succeed("ca show --dir @next --replaces @old");
            assertTrue(complete.contains("Every member of "), complete);
            terminal.succeed("cert trust " + ALL + " --drop @old");
            awaitAll("trusts the new one alone", member -> member.trusted() == 1);
            awaitCalls();
            assertShutOut("laptop");

            terminal.succeed("ca issue tablet --client --dir @next");
            terminal.succeed("ca revoke tablet --client --dir @next");
            terminal.succeed("cert trust @worker-3 --add @next");
            X509Certificate tablet =
                    Pem.certificates(folder.resolve("tablet/cert.pem")).getFirst();
            awaitAll("knows of the revocation", member -> !member.isNode() || member.knowsRevoked(tablet));
            assertShutOut("tablet");
            awaitCalls();
        }
        over.set(true);
        for (Thread each : load) {
            each.join();
        }
        assertEquals(List.of(), failed);
        awaitAll("still has the others", member -> usable(member) == 3);
    }

    private static long usable(WatchedMember member) {
        return member.runtime().nodes().stream()
                .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                .count();
    }

    private boolean hasSeenAll(WatchedMember member, X509Certificate authority) {
        return members.values().stream()
                .filter(peer -> !peer.equals(member))
                .allMatch(peer -> (!member.isNode() || member.hasAccepted(peer, authority, true))
                        && (!peer.isNode() || member.hasAccepted(peer, authority, false)));
    }

    private void call(AtomicInteger count) {
        try {
            while (!over.get()) {
                Outcome<Integer> outcome = members.get("caller")
                        .runtime()
                        .spawn(SumsCalls.add(1, 2))
                        .outcome();
                count.incrementAndGet();
                if (!outcome.equals(new Outcome.Success<>(3))) {
                    failed.add(outcome);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Every call that is under way now has ended, and others after it.
    private void awaitCalls() {
        for (AtomicInteger each : counts) {
            int now = each.get();
            Await.until("calls go on", () -> each.get() > now + 10);
        }
        assertEquals(List.of(), failed);
    }

    private void awaitAll(String what, Predicate<WatchedMember> condition) {
        members.forEach((name, member) -> Await.until(name + " " + what, () -> condition.test(member)));
    }

    /// Every node ends the handshake by an alert about the certificate.
    private void assertShutOut(String client) throws GeneralSecurityException, IOException {
        MemberCredentials credentials = MemberCredentials.read(folder.resolve(client), Passphrase.NONE);
        for (WatchedMember member : members.values()) {
            if (member.isNode()) {
                String alert = alert(
                        credentials, member.runtime().endpoint().orElseThrow().toString());
                assertTrue(alert.contains("certificate"), () -> client + " is let in: " + alert);
            }
        }
    }

    private static String alert(MemberCredentials client, String endpoint)
            throws GeneralSecurityException, IOException {
        PeerTrust.Check anyone = _ -> {};
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(
                new KeyManager[] {new OwnKey(client.key(), client.chain())},
                new TrustManager[] {new PeerTrust(anyone, anyone, List.of())},
                null);
        URI address = URI.create(endpoint);
        while (true) {
            try (SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(address.getHost(), address.getPort())) {
                return "it read " + socket.getInputStream().read();
            } catch (SSLException e) {
                return String.valueOf(e.getMessage());
            } catch (SocketException e) {
                LockSupport.parkNanos(1_000_000); // it was closed before the alert was read: once more
            }
        }
    }
}
