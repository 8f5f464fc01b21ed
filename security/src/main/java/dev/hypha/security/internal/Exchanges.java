package dev.hypha.security.internal;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends HTTP requests with a timeout that covers the whole answer; that of an [HttpRequest] covers it only up to the
/// headers.
public final class Exchanges {
    private Exchanges() {}

    /// Sends a request and waits for the last byte of its answer. If that takes too long, or the thread is interrupted,
    /// the request is cancelled.
    ///
    /// @param <T> the type of the answer's body
    /// @param client sends the request
    /// @param request the request, without a timeout of its own
    /// @param handler reads the body
    /// @param timeout the time from now to the last byte
    /// @return the complete answer
    /// @throws ExecutionException if it fails, with the reason as its cause
    /// @throws TimeoutException if the answer has not ended in time
    /// @throws InterruptedException if interrupted while waiting
    public static <T> HttpResponse<T> send(
            HttpClient client, HttpRequest request, BodyHandler<T> handler, Duration timeout)
            throws ExecutionException, TimeoutException, InterruptedException {
        CompletableFuture<HttpResponse<T>> answer;
        try {
            answer = client.sendAsync(request, handler);
        } catch (RejectedExecutionException e) { // a client that is closed a moment earlier fails its answer instead
            throw new ExecutionException(new IOException("closed", e));
        }
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            boolean unusedCancelled = answer.cancel(true); // has no effect on a complete answer
        }
    }
}
