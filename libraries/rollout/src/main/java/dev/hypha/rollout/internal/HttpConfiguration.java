package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/// Documents behind GET, PUT and DELETE. A write carries `If-Match` if the service has sent a strong `ETag`, and
/// always `Idempotency-Key` and `Hypha-Fencing-Token`.
///
/// @param token a file with a bearer token, which is read for each request
record HttpConfiguration(Http http, Optional<Path> token) implements ConfigurationStore {
    private static final int NOT_FOUND = 404;
    private static final int PRECONDITION_FAILED = 412;

    @Override
    public Optional<byte[]> read(URI target) throws IOException, InterruptedException {
        return content(http.send(request(target)));
    }

    @Override
    public boolean write(
            URI target, Optional<byte[]> content, Predicate<Optional<byte[]>> replaces, StepContext context)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> current = http.send(request(target));
        if (!replaces.test(content(current))) {
            return false;
        }
        HttpRequest.Builder write = request(target)
                .header("Idempotency-Key", context.key())
                .header("Hypha-Fencing-Token", Long.toString(context.token()));
        String type = content.filter(Document::isJson).isPresent() ? "application/json" : "text/plain; charset=utf-8";
        if (Http.succeeded(current)) {
            current.headers()
                    .firstValue("ETag")
                    .filter(tag -> !tag.startsWith("W/"))
                    .ifPresent(tag -> write.header("If-Match", tag));
            write.header(
                    "Content-Type", current.headers().firstValue("Content-Type").orElse(type));
        } else {
            write.header("If-None-Match", "*").header("Content-Type", type);
        }
        context.confirm();
        HttpResponse<byte[]> response = http.send(
                content.isPresent()
                        ? write.PUT(HttpRequest.BodyPublishers.ofByteArray(content.get()))
                        : write.DELETE());
        if (Http.succeeded(response) || (content.isEmpty() && response.statusCode() == NOT_FOUND)) {
            return true;
        } else if (response.statusCode() == PRECONDITION_FAILED) {
            return false;
        }
        throw refusal(response);
    }

    private HttpRequest.Builder request(URI target) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(target);
        if (token.isPresent()) {
            String secret = new String(TextFiles.utf8(Files.readAllBytes(token.get())), UTF_8).strip();
            if (!secret.matches("\\p{Graph}+")) { // the JDK's own message would show it
                throw new IOException("rollout.token-file " + token.get() + " must contain one token and nothing else");
            }
            request.header("Authorization", "Bearer " + secret);
        }
        return request;
    }

    private static Optional<byte[]> content(HttpResponse<byte[]> response) throws IOException {
        if (Http.succeeded(response)) {
            return Optional.of(response.body());
        } else if (response.statusCode() == NOT_FOUND) {
            return Optional.empty();
        }
        throw refusal(response);
    }

    /// Leaves out the body, which may repeat secrets of the configuration.
    private static IOException refusal(HttpResponse<?> response) {
        return new IOException(response.request().method() + " " + response.uri() + " was answered with status "
                + response.statusCode());
    }
}
