package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.security.internal.HttpClients;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.SecretFiles;
import dev.hypha.transport.Backoff;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings alerts to one receiver, on a thread of its own, and tries again until it confirms them.
public final class Sender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sender.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofSeconds(1);

    /// Alertmanager forgets alerts when it restarts, and ends those that are not repeated.
    private static final Duration REPEAT = Duration.ofMinutes(1);

    private static final Duration VALID = Duration.ofMinutes(5);

    private final Receiver receiver;
    private final Messages messages;
    private final Deliveries deliveries;
    private final Supplier<List<Alert>> alerts;
    private final HttpClient http = HttpClients.builder(TIMEOUT).build();
    private final Map<String, Shown> shown = new HashMap<>();
    private final Backoff backoff =
            new Backoff(Duration.ofMillis(250), Duration.ofSeconds(30), RandomGenerator.getDefault());
    private final BackgroundLoop loop;
    private volatile boolean isClosed;
    private volatile Optional<String> problem = Optional.empty();

    /// What Alertmanager was last told of an open alert.
    private record Shown(Map<String, String> labels, Instant at) {}

    /// @param alerts returns the alerts that this console is to send
    public Sender(Receiver receiver, Messages messages, Deliveries deliveries, Supplier<List<Alert>> alerts) {
        this.receiver = receiver;
        this.messages = messages;
        this.deliveries = deliveries;
        this.alerts = alerts;
        this.loop = new BackgroundLoop("alerts-sender", this::send).start();
    }

    /// Makes it look at the alerts now, unless it waits after a failure.
    public void wake() {
        loop.wake();
    }

    /// Why the latest request has failed.
    public Optional<String> problem() {
        return problem;
    }

    private Duration send() throws InterruptedException {
        Optional<String> failure = sendAll()
                .map(why -> "HYP-ALERT-003 " + receiver.name() + " does not get its alerts: " + why
                        + "; they are sent again until it does");
        if (isClosed) {
            return BackgroundLoop.END; // closing has broken the request
        }
        if (!failure.equals(problem)) {
            failure.ifPresent(LOG::warn);
        }
        problem = failure;
        if (failure.isPresent()) {
            Thread.sleep(backoff.next()); // a pause of the loop would end with each new alert
            return Duration.ZERO;
        }
        backoff.reset();
        return LOOK;
    }

    /// An alert that the receiver refuses does not hold up the others.
    private Optional<String> sendAll() throws InterruptedException {
        Optional<String> failure = Optional.empty();
        for (Alert alert : alerts.get()) {
            if (!deliveries.isDue(receiver, alert) && !needsRepeat(alert)) {
                continue;
            }
            try {
                int status = receiver.kind() == Receiver.Kind.WEBHOOK
                        ? post(receiver.url(), alert, messages.webhook(alert))
                        : show(alert);
                if (status / 100 == 2) {
                    deliveries.confirm(receiver, alert);
                } else {
                    failure = Optional.of("it answers with status " + status);
                }
            } catch (IOException e) {
                return Optional.of(
                        e instanceof FileSystemException
                                ? FileTrouble.of(e)
                                : "it does not answer (" + e.getClass().getSimpleName() + ")");
            }
        }
        return failure;
    }

    private boolean needsRepeat(Alert alert) {
        if (receiver.kind() != Receiver.Kind.ALERTMANAGER
                || alert.state() != Alert.State.OPEN
                || !Deliveries.isWanted(receiver, alert)) {
            return false;
        }
        Shown last = shown.get(alert.id());
        return last == null
                || !last.labels.equals(messages.labels(alert))
                || last.at.plus(REPEAT).isBefore(Instant.now());
    }

    private int show(Alert alert) throws IOException, InterruptedException {
        Instant now = Instant.now();
        Map<String, String> labels = messages.labels(alert);
        List<Object> body = new ArrayList<>();
        body.add(messages.alertmanager(alert, labels, alert.state() == Alert.State.OPEN ? now.plus(VALID) : now));
        Shown last = shown.get(alert.id());
        if (last != null && !last.labels.equals(labels)) {
            body.add(messages.alertmanager(alert, last.labels, now));
        }
        URI url = URI.create(receiver.url().toString().replaceFirst("(/api/v2/alerts)?/?$", "/api/v2/alerts"));
        int status = post(url, alert, AlertJson.bytes(body));
        if (status / 100 == 2) {
            shown.compute(alert.id(), (_, _) -> alert.state() == Alert.State.OPEN ? new Shown(labels, now) : null);
        }
        return status;
    }

    private int post(URI url, Alert alert, byte[] body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", alert.id() + "-" + Deliveries.version(alert))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        if (receiver.tokenFile().isPresent()) {
            request.header(
                    "Authorization",
                    "Bearer " + SecretFiles.token(receiver.tokenFile().get()).orElse(""));
        }
        // The body is not read, so one that never ends holds up nothing.
        HttpResponse<InputStream> response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        response.body().close();
        return response.statusCode();
    }

    @Override
    public void close() {
        isClosed = true;
        loop.close();
        http.shutdownNow();
    }
}
