package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.security.internal.HttpClients;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.SecretFiles;
import dev.hypha.transport.Backoff;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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
    private Optional<String> logged = Optional.empty();

    /// @param details may differ with each request, so a change of them is not logged
    private record Trouble(String why, String details, Duration pause) {}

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
        Optional<Trouble> failure = sendAll();
        if (isClosed) {
            return BackgroundLoop.END; // closing has broken the request
        }
        problem = failure.map(it -> "HYP-ALERT-003 " + receiver.name() + " does not get its alerts: " + it.why
                + it.details + "; they are sent again until it does");
        if (!failure.map(Trouble::why).equals(logged)) {
            problem.ifPresent(LOG::warn);
        }
        logged = failure.map(Trouble::why);
        if (failure.isPresent()) {
            // A pause of the loop would end with each new alert.
            Thread.sleep(Collections.max(List.of(backoff.next(), failure.get().pause)));
            return Duration.ZERO;
        }
        backoff.reset();
        return LOOK;
    }

    /// An alert that the receiver refuses does not hold up the others.
    private Optional<Trouble> sendAll() throws InterruptedException {
        Optional<Trouble> failure = Optional.empty();
        for (Alert alert : alerts.get()) {
            if (!deliveries.isDue(receiver, alert) && !needsRepeat(alert)) {
                continue;
            }
            try {
                Answer answer = switch (receiver.kind()) {
                    case WEBHOOK -> post(receiver.url(), alert, messages.webhook(alert));
                    case CHAT -> post(receiver.url(), alert, messages.chat(alert));
                    case ALERTMANAGER -> show(alert);
                };
                if (answer.confirms()) {
                    deliveries.confirm(receiver, alert);
                } else {
                    failure = Optional.of(refusal(answer));
                }
                if (answer.retryAfter().isPositive()) {
                    break;
                }
            } catch (IOException e) {
                String why = e instanceof FileSystemException
                        ? FileTrouble.of(e)
                        : "it does not answer (" + e.getClass().getSimpleName() + ")";
                return Optional.of(new Trouble(why, "", Duration.ZERO));
            }
        }
        return failure;
    }

    private Trouble refusal(Answer answer) {
        String said = answer.start().isEmpty() ? "" : " '" + answer.start() + "'";
        if (answer.retryAfter().isPositive()) {
            said += ", and asks for a pause of " + answer.retryAfter().toSeconds() + " s";
        } else if (answer.status() == 400 && receiver.kind() == Receiver.Kind.WEBHOOK) {
            said += " (for a service that takes only a text, write 'chat' instead of 'webhook')";
        }
        return new Trouble("it answers with status " + answer.status(), said, answer.retryAfter());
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

    private Answer show(Alert alert) throws IOException, InterruptedException {
        Instant now = Instant.now();
        Map<String, String> labels = messages.labels(alert);
        List<Object> body = new ArrayList<>();
        body.add(messages.alertmanager(alert, labels, alert.state() == Alert.State.OPEN ? now.plus(VALID) : now));
        Shown last = shown.get(alert.id());
        if (last != null && !last.labels.equals(labels)) {
            body.add(messages.alertmanager(alert, last.labels, now));
        }
        URI url = URI.create(receiver.url().toString().replaceFirst("(/api/v2/alerts)?/?$", "/api/v2/alerts"));
        Answer answer = post(url, alert, AlertJson.bytes(body));
        if (answer.confirms()) {
            shown.compute(alert.id(), (_, _) -> alert.state() == Alert.State.OPEN ? new Shown(labels, now) : null);
        }
        return answer;
    }

    private Answer post(URI url, Alert alert, byte[] body) throws IOException, InterruptedException {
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
        return Answer.of(http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream()));
    }

    @Override
    public void close() {
        isClosed = true;
        loop.close();
        http.shutdownNow();
    }
}
