package dev.hypha.rollout.internal;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The HTTP client of a driver, created on first use. It follows no redirects, which could leave the [AllowList].
final class Http implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private @Nullable HttpClient client;

    private synchronized HttpClient client() {
        if (client == null) {
            // Nothing in a response's handling blocks, and a switch of threads would cost more than the request.
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .executor(Runnable::run)
                    .build();
        }
        return client;
    }

    HttpResponse<byte[]> send(HttpRequest.Builder builder) throws IOException, InterruptedException {
        HttpRequest request = builder.timeout(TIMEOUT).build();
        try {
            return client().send(
                            request,
                            HttpResponse.BodyHandlers.limiting(
                                    HttpResponse.BodyHandlers.ofByteArray(), Document.BYTES_MAX));
        } catch (IOException e) {
            throw new IOException(
                    request.method() + " " + request.uri() + " has failed: "
                            + (e instanceof ConnectException ? "no connection" : Texts.of(e)),
                    e);
        }
    }

    static boolean succeeded(HttpResponse<?> response) {
        return response.statusCode() / 100 == 2;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdownNow();
            client = null;
        }
    }
}
