package dev.hypha.security.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ExchangesTest {
    @Test
    void aClientWhoseThreadsHaveJustEndedFailsTheRequest() {
        ExecutorService threads = Executors.newSingleThreadExecutor();
        threads.close();
        HttpClient client = HttpClient.newBuilder().executor(threads).build();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:0")).build();
        try {
            var failure = assertThrows(
                    ExecutionException.class,
                    () -> Exchanges.send(
                            client, request, HttpResponse.BodyHandlers.discarding(), Duration.ofMinutes(1)));
            assertEquals("closed", failure.getCause().getMessage());
        } finally {
            client.shutdownNow();
        }
    }
}
