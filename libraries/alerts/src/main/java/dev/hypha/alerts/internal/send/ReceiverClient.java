package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.HttpClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Makes the requests to one receiver, and explains their failures. One thread sends, and any may close it.
public final class ReceiverClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Receiver receiver;
    private final Messages messages;
    private final ShownAlerts shown;
    private volatile @Nullable HttpClient http;

    /// @param details may differ with each request, so a change of them is not logged
    /// @param stopsOthers whether other alerts need not be tried now
    record Trouble(String why, String details, Duration pause, boolean stopsOthers) {}

    ReceiverClient(Receiver receiver, Messages messages, ShownAlerts shown) {
        this.receiver = receiver;
        this.messages = messages;
        this.shown = shown;
    }

    /// Sends an alert that is made up, and returns why the receiver has not confirmed it.
    public static Optional<String> test(Receiver receiver, Messages messages) throws InterruptedException {
        String id = "test-" + UUID.randomUUID().toString().substring(0, 8);
        Instant now = Instant.now();
        try (ReceiverClient client = new ReceiverClient(receiver, messages, new ShownAlerts(messages))) {
            Optional<Trouble> trouble = client.send(testAlert(id, receiver, now, Optional.empty()));
            // Alertmanager would tell nobody of an alert that ends at once. It ends this one by itself.
            if (trouble.isEmpty() && receiver.kind() != Receiver.Kind.ALERTMANAGER) {
                trouble = client.send(testAlert(id, receiver, now, Optional.of(now)));
            }
            return trouble.map(it -> it.why + it.details);
        }
    }

    private static Alert testAlert(String id, Receiver receiver, Instant since, Optional<Instant> until) {
        return new Alert(
                id,
                until.isEmpty() ? Alert.State.OPEN : Alert.State.ENDED,
                receiver.least(),
                "test",
                "This is a test",
                "Somebody has run 'hypha alerts test'; nothing is wrong.",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                since,
                until,
                1,
                "",
                Optional.empty());
    }

    /// Returns nothing if the receiver has confirmed the alert.
    Optional<Trouble> send(Alert alert) throws InterruptedException {
        try {
            Answer answer = switch (receiver.kind()) {
                case WEBHOOK -> post(receiver.url(), alert, messages.webhook(alert));
                case CHAT -> post(receiver.url(), alert, messages.chat(alert));
                case ALERTMANAGER -> show(alert);
            };
            if (answer.confirms()) {
                return Optional.empty();
            }
            disconnect();
            return Optional.of(refusal(answer));
        } catch (IOException e) {
            disconnect();
            return Optional.of(new Trouble(explain(e), "", Duration.ZERO, true));
        }
    }

    private static String explain(IOException failure) {
        if (failure instanceof FileSystemException) {
            return FileTrouble.of(failure);
        }
        for (@Nullable Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof SSLException) {
                return "TLS fails (" + each.getMessage()
                        + "); a private authority needs trust-file, and a client certificate needs certificate-file and key-file";
            }
        }
        return "it does not answer (" + failure.getClass().getSimpleName() + ")";
    }

    private Trouble refusal(Answer answer) {
        String said = answer.start().isEmpty() ? "" : " '" + answer.start() + "'";
        if (answer.retryAfter().isPositive()) {
            said += ", and asks for a pause of " + answer.retryAfter().toSeconds() + " s";
        } else if (answer.status() == 400 && receiver.kind() == Receiver.Kind.WEBHOOK) {
            said += " (for a service that takes only a text, write 'chat' instead of 'webhook')";
        } else if (answer.status() == 401) {
            said += " (check username and password-file, or token-file)";
        }
        return new Trouble(
                "it answers with status " + answer.status(),
                said,
                answer.retryAfter(),
                answer.retryAfter().isPositive());
    }

    private Answer show(Alert alert) throws IOException, InterruptedException {
        Instant now = Instant.now();
        List<Object> body = new ArrayList<>();
        shown.ends(alert, now).forEach((labels, end) -> body.add(messages.alertmanager(alert, labels, end)));
        URI url = URI.create(receiver.url().toString().replaceFirst("(/api/v2/alerts)?/?$", "/api/v2/alerts"));
        Answer answer = post(url, alert, AlertJson.bytes(body));
        if (answer.confirms()) {
            shown.confirm(alert, now);
        }
        return answer;
    }

    private Answer post(URI url, Alert alert, byte[] body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", alert.id() + "-" + Deliveries.version(alert))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        receiver.access().authorization().ifPresent(it -> request.header("Authorization", it));
        return Answer.of(client().send(request.build(), HttpResponse.BodyHandlers.ofInputStream()));
    }

    private HttpClient client() throws SSLException {
        @Nullable HttpClient client = http;
        if (client == null) {
            HttpClient.Builder builder = HttpClients.builder(TIMEOUT);
            receiver.access().tls().ifPresent(builder::sslContext);
            client = builder.build();
            http = client;
        }
        return client;
    }

    /// Lets the next request read the certificates again, which may have been renewed.
    private void disconnect() {
        Optional.ofNullable(http).ifPresent(HttpClient::shutdownNow);
        http = null;
    }

    @Override
    public void close() {
        disconnect();
    }
}
