package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.HttpClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.channels.FileChannel;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Sends single requests to signed addresses. The JDK's client has no timeout for a body, so this watches the bytes.
/// Thread safe.
final class SignedRequests implements AutoCloseable {
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(5);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);
    private static final Duration LOOK_PAUSE = Duration.ofMillis(100);

    private final HttpClient client;

    /// @param roots the certificates to trust, in PEM; empty for those of the JDK
    SignedRequests(String roots) throws IOException {
        try {
            client = HttpClients.builder(CONNECTING_MAX)
                    .sslContext(HttpClients.tls(HttpClients.certificatesIn(roots)))
                    .build();
        } catch (GeneralSecurityException e) {
            throw new StoreFailure(StoreFailure.Kind.FINAL, "cannot use the certificates of s3.trust-file: " + e);
        }
    }

    /// Adds to a file what it lacks of one version of an object.
    ///
    /// @param bytes the size of the object
    void get(URI address, String etag, long bytes, FileChannel file, BooleanSupplier isStopped) throws IOException {
        long offset = file.size();
        String version = '"' + etag + '"';
        HttpRequest.Builder request = HttpRequest.newBuilder(address).header("If-Match", version);
        if (offset > 0) {
            request.header("Range", "bytes=" + offset + "-");
        }
        // A store may ignore both headers, and a proxy may answer in its place.
        Predicate<HttpResponse.ResponseInfo> isRest = answer -> answer.statusCode() == (offset > 0 ? 206 : 200)
                && answer.headers()
                        .firstValue("ETag")
                        .orElse("")
                        .replace("\"", "")
                        .equals(etag);
        try (FileSink sink = new FileSink(file, bytes)) {
            HttpResponse<Boolean> response = await(
                    request.build(),
                    answer -> isRest.test(answer)
                            ? BodySubscribers.mapping(BodySubscribers.ofByteArrayConsumer(sink), _ -> true)
                            : BodySubscribers.replacing(false),
                    sink::position,
                    () -> sink.hasFailed() || isStopped.getAsBoolean());
            if (sink.hasFailed()) {
                throw StoreFailure.ofFile();
            } else if (!response.body()) {
                throw refusal(response);
            } else if (sink.position() < bytes) {
                throw silence(address, "its answer has ended early");
            }
        }
    }

    /// Writes a part of a file, and returns its ETag.
    String put(URI address, FilePart part, BooleanSupplier isStopped) throws IOException {
        LongAdder read = new LongAdder();
        // A bucket with Object Lock needs a checksum, and MD5 is the one that all stores know.
        HttpRequest request = HttpRequest.newBuilder(address)
                .header("Content-MD5", part.md5())
                .PUT(
                        part.bytes() == 0
                                ? BodyPublishers.noBody()
                                : BodyPublishers.fromPublisher(
                                        BodyPublishers.ofInputStream(() -> part.open(read)), part.bytes()))
                .build();
        HttpResponse<Void> response = await(request, HttpResponse.BodyHandlers.discarding(), read::sum, isStopped);
        if (response.statusCode() != 200) {
            throw refusal(response);
        }
        return response.headers().firstValue("ETag").orElse("");
    }

    private <T> HttpResponse<T> await(
            HttpRequest request, HttpResponse.BodyHandler<T> body, LongSupplier progress, BooleanSupplier isStopped)
            throws IOException {
        CompletableFuture<HttpResponse<T>> response = client.sendAsync(request, body);
        try {
            long seen = progress.getAsLong();
            long seenNanos = System.nanoTime();
            while (!isStopped.getAsBoolean()) {
                try {
                    return response.get(LOOK_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    long now = progress.getAsLong();
                    seenNanos = now == seen ? seenNanos : System.nanoTime();
                    seen = now;
                    if (System.nanoTime() - seenNanos > SILENCE_MAX.toNanos()) {
                        throw silence(request.uri(), "it was silent for " + SILENCE_MAX.toSeconds() + " s");
                    }
                }
            }
            throw StoreFailure.ofFile();
        } catch (ExecutionException e) {
            throw silence(request.uri(), String.valueOf(e.getCause()).replaceAll("\\?\\S*", ""));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StoreFailure.ofFile();
        } finally {
            response.cancel(true);
        }
    }

    private static StoreFailure silence(URI address, String why) {
        return new StoreFailure(
                StoreFailure.Kind.SILENT, "does not reach the store " + StoreServers.serverOf(address) + ": " + why);
    }

    private static StoreFailure refusal(HttpResponse<?> response) {
        int status = response.statusCode();
        boolean isOfStore = response.headers().firstValue("x-amz-request-id").isPresent();
        StoreFailure.Kind kind = switch (status) {
            case 408, 409, 429, 500, 502, 503, 504 -> StoreFailure.Kind.BUSY;
            case 400, 403 -> StoreFailure.Kind.DENIED;
            case 404 -> isOfStore ? StoreFailure.Kind.OF_FILE : StoreFailure.Kind.FINAL;
            case 412 -> StoreFailure.Kind.OF_FILE;
            default -> StoreFailure.Kind.FINAL;
        };
        return new StoreFailure(
                kind,
                "gets " + (status / 100 == 2 ? "other content" : "the status " + status) + " from the store "
                        + StoreServers.serverOf(response.uri()));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
