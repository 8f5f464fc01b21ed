package dev.hypha.security.authority;

import dev.hypha.security.join.JoinClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLServerSocket;

/// An authority's server that begins its answers and never ends them.
public final class StuckServer implements AutoCloseable {
    private final SSLServerSocket socket;

    /// Starts it, with a certificate as the real one has.
    ///
    /// @param authority whose server it is
    /// @param refusing whether it ends the handshake with whoever shows a certificate, as released servers do with
    ///     one that has ended
    public StuckServer(CertificateAuthority authority, boolean refusing) throws GeneralSecurityException, IOException {
        KeyPair pair = Signing.keyPair(authority.issuer().random());
        String uri = JoinClient.serverUri(authority.cluster());
        this.socket = TlsSockets.listening(
                pair.getPrivate(),
                List.of(authority.issuer().server(uri, pair.getPublic(), Duration.ofDays(1)), authority.root()));
        socket.setNeedClientAuth(refusing); // it trusts the authorities of the JDK alone
        Thread.ofVirtual().start(this::answer);
    }

    /// Where it is.
    ///
    /// @return as `host:port`
    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private void answer() {
        try (Socket client = socket.accept()) {
            OutputStream out = client.getOutputStream();
            out.write("HTTP/1.1 200 OK\r\nContent-Length: 4096\r\n\r\n-----BEGIN".getBytes(StandardCharsets.US_ASCII));
            out.flush();
            var _ = client.getInputStream().transferTo(OutputStream.nullOutputStream()); // until the client gives up
        } catch (IOException e) {
            return; // it was closed, or the client is gone
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
