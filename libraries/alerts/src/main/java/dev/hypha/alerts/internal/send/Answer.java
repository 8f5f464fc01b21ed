package dev.hypha.alerts.internal.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// What a receiver has answered.
///
/// @param start the start of the body of a refusal, in one line and without the secrets of the request
/// @param retryAfter how long it wants no request; zero if it does not say
record Answer(int status, String start, Duration retryAfter) {
    private static final int READ_BYTES_MAX = 8_192;
    private static final int SHOWN_CHARS_MAX = 200;
    private static final int SECRET_CHARS_MIN = 6;
    private static final long RETRY_SECONDS_MAX = 600;

    static Answer of(HttpResponse<InputStream> response) throws IOException, InterruptedException {
        try (InputStream body = response.body()) {
            if (response.statusCode() / 100 == 2) {
                return new Answer(response.statusCode(), "", Duration.ZERO);
            }
            String text = withoutSecrets(read(body), response.request())
                    .replaceAll("[\\s\\p{Cc}]+", " ")
                    .strip();
            long seconds = response.headers()
                    .firstValue("Retry-After")
                    .map(Answer::seconds)
                    .orElse(0L);
            return new Answer(
                    response.statusCode(),
                    text.substring(0, Math.min(text.length(), SHOWN_CHARS_MAX)),
                    Duration.ofSeconds(Math.clamp(seconds, 0, RETRY_SECONDS_MAX)));
        }
    }

    /// A body that never ends holds up nothing.
    private static String read(InputStream body) throws InterruptedException {
        FutureTask<byte[]> reading = new FutureTask<>(() -> body.readNBytes(READ_BYTES_MAX));
        Thread.startVirtualThread(reading);
        try {
            return new String(reading.get(2, TimeUnit.SECONDS), UTF_8);
        } catch (ExecutionException | TimeoutException e) {
            return "";
        }
    }

    /// Error pages often quote the address, which is the password of a webhook.
    private static String withoutSecrets(String text, HttpRequest request) {
        URI url = request.uri();
        String sent = url.getRawSchemeSpecificPart() + " " + url.getSchemeSpecificPart() + " "
                + request.headers().firstValue("Authorization").orElse("");
        return Stream.of(sent.split("[^\\w-]+"))
                .filter(each -> each.length() >= SECRET_CHARS_MIN)
                .reduce(text, (rest, secret) -> rest.replace(secret, "***"));
    }

    private static long seconds(String header) {
        try {
            return header.matches("\\d{1,18}")
                    ? Long.parseLong(header)
                    : ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME)
                                    .toEpochSecond()
                            - Instant.now().getEpochSecond();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    boolean confirms() {
        return status / 100 == 2;
    }
}
