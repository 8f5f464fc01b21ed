package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.StepContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// Documents behind GET, PUT and DELETE. A write carries `If-Match` if the service has sent a strong `ETag`, and
/// always `Idempotency-Key` and `Hypha-Fencing-Token`.
///
/// @param token a file with a bearer token, which is read for each request
record HttpConfiguration(Http http, Optional<Path> token) implements ConfigurationStore {
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final int ACCEPTED = 202;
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
        if (response.statusCode() == ACCEPTED && !Document.haveSameValues(content(current), content)) {
            awaitChange(target, content(current), context);
        }
        if (Http.succeeded(response) || (content.isEmpty() && response.statusCode() == NOT_FOUND)) {
            return true;
        } else if (response.statusCode() == PRECONDITION_FAILED) {
            return false;
        }
        throw refusal(response);
    }

    /// The step's timeout ends the wait, and its message has the progress.
    private void awaitChange(URI target, Optional<byte[]> old, StepContext context)
            throws IOException, InterruptedException {
        context.progress(target + " has accepted the change with status 202, but still has the old document");
        while (Document.haveSameValues(old, read(target))) {
            Thread.sleep(LOOK);
        }
    }

    private HttpRequest.Builder request(URI target) throws IOException {
        return Http.request(target, token);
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
        return new IOException(
                response.request().method() + " " + response.uri() + " was answered with " + Http.status(response));
    }
}
