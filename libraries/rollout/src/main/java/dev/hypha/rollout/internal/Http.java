package dev.hypha.rollout.internal;

import dev.hypha.spi.internal.HttpClients;
import dev.hypha.spi.internal.SecretFiles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The HTTP client of a driver, created on first use. It follows no redirects, which could leave the [AllowList].
final class Http implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private @Nullable HttpClient client;

    private synchronized HttpClient client() {
        if (client == null) {
            // Nothing in a response's handling blocks, and a switch of threads would cost more than the request.
            client = HttpClients.builder(TIMEOUT).executor(Runnable::run).build();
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

    /// Such as `status 301, which leads to http://host/ready`.
    static String status(HttpResponse<?> response) {
        return "status " + response.statusCode()
                + response.headers()
                        .firstValue("Location")
                        .filter(_ -> response.statusCode() / 100 == 3)
                        .map(to -> ", which leads to " + Texts.cut(Secrets.hideInAddresses(to), 150)
                                + "; redirects are not followed, so name that address in the plan")
                        .orElse("");
    }

    /// Begins a request.
    ///
    /// @param token a file with a bearer token
    static HttpRequest.Builder request(URI address, Optional<Path> token) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address);
        if (token.isPresent()) {
            String secret = SecretFiles.token(token.get())
                    .orElseThrow(
                            () -> new IOException("the token-file " + token.get() + " is empty; put the token there"));
            request.header("Authorization", "Bearer " + secret);
        }
        return request;
    }

    /// Refuses an address that the JDK's client would refuse only when the change is already made.
    static void review(URI address, Review review) {
        if (!address.getScheme().matches("https?")) {
            review.refuse(address + " must begin with http:// or https://");
        } else if (address.getHost() == null) {
            review.refuse(address + " has a host or port that Java's HTTP client does not accept, such as a name with"
                    + " an underscore; use an alias of letters, digits and hyphens, or the IP address");
        }
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdownNow();
            client = null;
        }
    }
}
