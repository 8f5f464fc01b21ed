package dev.hypha.coordination.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.spi.internal.HttpClients;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Sends requests to the JSON gateway of etcd. After a failure, the next request goes to the next member. Thread safe.
final class Gateway implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int SHOWN_MAX = 200;

    private final StoreAccess access;
    private final List<URI> endpoints;
    private final HttpClient client;
    private final AtomicInteger current = new AtomicInteger();
    private volatile Optional<String> token = Optional.empty();

    Gateway(StoreAccess access) {
        this.access = access;
        this.endpoints = Stream.of(access.find("endpoints")
                        .orElseThrow(() -> access.wrong(
                                "endpoints",
                                "is missing; set it to the addresses of etcd, such as https://etcd-1:2379"))
                        .split(","))
                .map(text -> access.address("endpoints", text.strip(), "http"))
                .toList();
        if (access.find("password-file").isPresent() && access.find("username").isEmpty()) {
            throw access.wrong("password-file", "needs a username");
        }
        this.client = HttpClients.builder(access.timeout())
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(access.tls())
                // Answers are only copied, and a change of threads would take as long as etcd needs for a read.
                .executor(Runnable::run)
                .build();
    }

    /// Posts a request. Arrays of bytes in it become Base64, as the gateway expects.
    JsonNode post(String path, Map<String, ?> request) throws IOException {
        int position = current.get();
        URI endpoint = endpoints.get(position);
        try {
            Optional<String> used = token.isEmpty() ? logIn(endpoint) : token;
            HttpResponse<byte[]> response = send(endpoint, path, request, used);
            if (used.isPresent() && isOutdatedLogin(response)) {
                response = send(endpoint, path, request, logIn(endpoint));
            }
            return answer(response);
        } catch (IOException e) {
            current.compareAndSet(position, (position + 1) % endpoints.size());
            throw new IOException("etcd at " + endpoint + ": " + reason(e), e);
        }
    }

    private static boolean isOutdatedLogin(HttpResponse<byte[]> response) {
        return response.statusCode() != 200
                && new String(response.body(), StandardCharsets.UTF_8)
                        .matches("(?s).*(invalid auth token|revision of auth store is old).*");
    }

    private Optional<String> logIn(URI endpoint) throws IOException {
        Optional<String> password = access.password();
        if (password.isPresent()) {
            var login = Map.of("name", access.find("username").orElseThrow(), "password", password.get());
            token = Optional.of(answer(send(endpoint, "auth/authenticate", login, Optional.empty()))
                    .path("token")
                    .asText());
        }
        return token;
    }

    private HttpResponse<byte[]> send(URI endpoint, String path, Map<String, ?> body, Optional<String> login)
            throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.resolve("/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
        login.ifPresent(value -> request.header("Authorization", value));
        return send(request);
    }

    /// The metrics of the present member, in the text of Prometheus. They need no user.
    String metrics() throws IOException {
        return new String(
                send(HttpRequest.newBuilder(endpoints.get(current.get()).resolve("/metrics")))
                        .body(),
                StandardCharsets.UTF_8);
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException {
        // The timeout of a request would end with its headers.
        CompletableFuture<HttpResponse<byte[]>> response =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            return response.get(access.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException(
                    "no answer within " + access.timeout().toMillis() + " ms; a majority of its members must run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is closing", e);
        } finally {
            response.cancel(true);
        }
    }

    private static JsonNode answer(HttpResponse<byte[]> response) throws IOException {
        JsonNode answer;
        try {
            answer = JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            String text = new String(response.body(), StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("");
            throw new IOException(
                    "it answers " + response.statusCode() + " '" + text.substring(0, Math.min(text.length(), SHOWN_MAX))
                            + "'; use the client port of etcd 3.4 or later, with its gRPC gateway on",
                    e);
        }
        if (response.statusCode() != 200 || answer.has("error")) {
            throw new IOException(Optional.ofNullable(answer.findValue("message"))
                    .map(JsonNode::asText)
                    .orElse("status " + response.statusCode()));
        }
        return answer;
    }

    private String reason(IOException failure) {
        String text =
                failure instanceof ConnectException ? "it takes no connections" : String.valueOf(failure.getMessage());
        if (text.contains("database space exceeded")) {
            return text + "; compact and defragment etcd, and disarm its alarm";
        } else if (text.matches(".*(authentication|user name is empty).*")) {
            return text + "; check coordination.etcd.username and password-file";
        } else if (text.contains("permission denied")) {
            return text + "; check coordination.etcd.username, and grant that user readwrite for the prefix "
                    + access.namespace() + "/";
        }
        return failure instanceof javax.net.ssl.SSLException
                ? text + "; check the scheme, and coordination.etcd.trust-file and certificate-file"
                : text;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
