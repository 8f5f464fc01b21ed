package dev.hypha.stream.connect;

import static dev.hypha.testkit.coordination.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.DataType;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.spi.Sink;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SocketsTest {
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();

    private final ServerSocket server;

    SocketsTest() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        server.setSoTimeout(60_000);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void theSourceConnectsAgainAndSetsBadLinesAside() throws Exception {
        try (var readers = new Readers<>(SocketSource.text(HOST, server.getLocalPort()), String.class, 2)) {
            FutureTask<Boolean> sending = new FutureTask<>(() -> {
                for (String text : List.of("1\r\n2\nhalf", "x".repeat(20 << 20) + "\nü\n3\n")) {
                    try (Socket socket = server.accept()) {
                        socket.getOutputStream().write(text.getBytes(Charset.forName("windows-1252")));
                    }
                }
                return true;
            });
            Thread.startVirtualThread(sending);
            await(() ->
                    !readers.round().events.isEmpty() && readers.drain().events.contains("3"));
            sending.get();
            assertEquals(List.of("1", "2", "3"), readers.events);
            assertEquals(
                    List.of("line 3", "line 1", "line 2"),
                    readers.broken.stream()
                            .map(each -> each.origin().substring(0, 6))
                            .toList());
        }
    }

    @Test
    void aJobPassesJsonFromSocketToSocketAndClosesBoth() throws Exception {
        String line = "{\"page\":\"ü\",\"user\":1,\"at\":\"2026-01-01T00:00:00Z\"}";
        try (ServerSocket results = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            results.setSoTimeout(60_000);
            RunningStream job = ConnectorsTest.copy(
                            SocketSource.json(HOST, server.getLocalPort()),
                            SocketSink.json(HOST, results.getLocalPort()))
                    .start();
            try (Socket in = server.accept();
                    Socket out = results.accept()) {
                try (job) {
                    in.getOutputStream().write((line + "\n").getBytes(UTF_8));
                    assertEquals(line, lines(out).readLine());
                }
                assertEquals(-1, lines(in).read());
                assertEquals(-1, lines(out).read());
            }
        }
    }

    private static BufferedReader lines(Socket socket) throws IOException {
        socket.setSoTimeout(60_000);
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    @Test
    void theSinkNoticesAClosedConnectionBeforeItWrites() throws Exception {
        try (var writer = SocketSink.<String>text(HOST, server.getLocalPort())
                .open(new Sink.Context<>("lane", DataType.of(String.class), Optional.empty()))) {
            try (Socket socket = server.accept()) {
                writer.write(List.of("a\nb"));
                assertEquals("a\\nb", lines(socket).readLine());
            }
            await(() -> {
                try {
                    writer.write(List.of());
                    return false;
                } catch (IOException e) {
                    return true;
                }
            });
        }
    }

    @Test
    void plaintextBeyondLoopbackNeedsConsent() {
        DataType<String> type = DataType.of(String.class);
        SocketSource<String> source = SocketSource.text("0.0.0.0", server.getLocalPort());
        SocketSink<String> sink = SocketSink.text("0.0.0.0", server.getLocalPort());
        assertThrows(IllegalArgumentException.class, () -> source.check(type));
        assertThrows(IllegalArgumentException.class, () -> sink.check(type));
        source.insecure().check(type);
        sink.insecure().check(type);
    }
}
