package dev.hypha.storage.s3.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.storage.s3.S3Storage;
import dev.hypha.testkit.internal.TcpRelay;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Stands between this process and the [Server], and spoils requests as a test wishes.
public final class Proxy implements Closeable {
    public enum Fault {
        NONE,
        UNAVAILABLE,
        CONFLICT,
        OTHER_REGION,
        DENIED,
        ARCHIVED,
        LOST_ANSWER,
        STALLED_BODY,
        BROKEN_BODY,
        IGNORED_CONDITION
    }

    /// The first line of each request, without the version.
    public final Queue<String> requests = new ConcurrentLinkedQueue<>();

    /// Decides about a request before the server has it, and may wait.
    public volatile Function<String, Fault> rule = _ -> Fault.NONE;

    /// Sees a request when the server has answered it, and may wait.
    volatile Consumer<String> answered = _ -> {};

    private final TcpRelay relay =
            new TcpRelay(URI.create(Server.settings().get("endpoint")).getPort(), Connection::new);

    public Proxy() throws IOException {
        use();
    }

    public String endpoint() {
        return "http://127.0.0.1:" + relay.port();
    }

    /// Makes this the endpoint of the process, with some other settings.
    void use(String... changes) {
        Map<String, String> settings = Server.settings(changes);
        settings.put("endpoint", endpoint());
        S3Storage.configure(settings);
    }

    public long count(String expression) {
        return requests.stream().filter(each -> each.matches(expression)).count();
    }

    private final class Connection implements TcpRelay.Filter {
        private volatile Fault fault = Fault.NONE;
        private volatile String request = "";

        @Override
        public boolean toServer(String bytes, Socket client) throws IOException {
            if (Stream.of("GET /", "PUT /", "POST /", "HEAD /", "DELETE /").anyMatch(bytes::startsWith)) {
                request = bytes.substring(0, bytes.indexOf(" HTTP/"));
                requests.add(request);
                // As a bucket with Object Lock does.
                boolean lacksChecksum = request.startsWith("PUT")
                        && !bytes.contains("Content-MD5")
                        && !bytes.contains("x-amz-copy-source");
                fault = lacksChecksum ? Fault.DENIED : rule.apply(request);
                switch (fault) {
                    case UNAVAILABLE -> answer(client, "503 Unavailable");
                    case CONFLICT -> answer(client, "409 Conflict");
                    case OTHER_REGION -> answer(client, "301 Moved\r\nx-amz-bucket-region: eu-north-1");
                    case DENIED -> refuse(client, "AccessDenied", "dummy-id may not perform: kms:GenerateDataKey");
                    case ARCHIVED -> refuse(client, "InvalidObjectState", "It is archived");
                    default -> {}
                }
            }
            return !client.isOutputShutdown();
        }

        @Override
        public boolean toClient(String bytes, Socket client) throws IOException {
            boolean isFirst = bytes.startsWith("HTTP/1.1 ");
            if (isFirst) {
                answered.accept(request);
            }
            if (fault == Fault.LOST_ANSWER) {
                client.close();
            } else if (fault == Fault.IGNORED_CONDITION && bytes.startsWith("HTTP/1.1 412")) {
                answer(client, "200 OK");
            } else if (fault == Fault.BROKEN_BODY && !isFirst) {
                client.getOutputStream().write(bytes.getBytes(ISO_8859_1));
                client.shutdownOutput();
            } else if (fault == Fault.STALLED_BODY && isFirst) {
                client.getOutputStream().write(bytes.getBytes(ISO_8859_1), 0, bytes.length() - 1);
            }
            return fault != Fault.STALLED_BODY && !client.isOutputShutdown();
        }

        private static void refuse(Socket client, String code, String message) throws IOException {
            answer(
                    client,
                    "403 Forbidden\r\nx-amz-request-id: R17",
                    "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
        }

        private static void answer(Socket client, String status) throws IOException {
            answer(client, status, "");
        }

        private static void answer(Socket client, String status, String body) throws IOException {
            client.getOutputStream()
                    .write(("HTTP/1.1 " + status + "\r\nContent-Length: " + body.length()
                                    + "\r\nConnection: close\r\n\r\n" + body)
                            .getBytes(ISO_8859_1));
            client.shutdownOutput();
        }
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
