package dev.hypha.alerts.internal.send;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.internal.send.ReceiverClient.Trouble;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.transport.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings alerts to one receiver, on a thread of its own, and tries again until it confirms them.
public final class Sender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Receiver receiver;

    private final Deliveries deliveries;
    private final Supplier<List<Alert>> alerts;
    private final ShownAlerts shown;
    private final ReceiverClient client;
    private final Backoff backoff =
            new Backoff(Duration.ofMillis(250), Duration.ofSeconds(30), RandomGenerator.getDefault());
    private final BackgroundLoop loop;
    private volatile boolean isClosed;
    private volatile Optional<String> problem = Optional.empty();
    private Optional<String> logged = Optional.empty();

    /// @param alerts returns the alerts that this console is to send
    public Sender(Receiver receiver, Messages messages, Deliveries deliveries, Supplier<List<Alert>> alerts) {
        this.receiver = receiver;
        this.shown = new ShownAlerts(messages);
        this.client = new ReceiverClient(receiver, messages, shown);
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
        problem = failure.map(it -> "HYP-ALERT-003 " + receiver.name() + " does not get its alerts: " + it.why()
                + it.details() + "; they are sent again until it does");
        if (!failure.map(Trouble::why).equals(logged)) {
            problem.ifPresent(LOG::warn);
        }
        logged = failure.map(Trouble::why);
        if (failure.isPresent()) {
            // A pause of the loop would end with each new alert.
            Thread.sleep(Collections.max(List.of(backoff.next(), failure.get().pause())));
            return Duration.ZERO;
        }
        backoff.reset();
        return LOOK;
    }

    /// An alert that the receiver refuses does not hold up the others.
    private Optional<Trouble> sendAll() throws InterruptedException {
        Optional<Trouble> failure = Optional.empty();
        List<Alert> all = alerts.get();
        shown.retain(all);
        for (Alert alert : all) {
            if (deliveries.isDue(receiver, alert) || needsRepeat(alert)) {
                Optional<Trouble> trouble = client.send(alert);
                if (trouble.isEmpty()) {
                    deliveries.confirm(receiver, alert);
                } else if (trouble.get().stopsOthers()) {
                    return trouble;
                } else {
                    failure = trouble;
                }
            }
        }
        return failure;
    }

    private boolean needsRepeat(Alert alert) {
        return receiver.kind() == Receiver.Kind.ALERTMANAGER
                && (alert.state() == Alert.State.OPEN
                        ? Deliveries.isWanted(receiver, alert)
                        : deliveries.knowsEnd(receiver, alert))
                && shown.needsRepeat(alert, Instant.now());
    }

    @Override
    public void close() {
        isClosed = true;
        loop.close();
        client.close();
    }
}
