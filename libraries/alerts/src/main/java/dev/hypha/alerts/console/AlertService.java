package dev.hypha.alerts.console;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.Silence;
import dev.hypha.alerts.internal.send.Deliveries;
import dev.hypha.alerts.internal.send.Messages;
import dev.hypha.alerts.internal.send.Receiver;
import dev.hypha.alerts.internal.send.Sender;
import dev.hypha.alerts.internal.send.UnmarkedDeliveries;
import dev.hypha.alerts.internal.watch.Incident;
import dev.hypha.alerts.internal.watch.Observation;
import dev.hypha.alerts.internal.watch.Symptom;
import dev.hypha.alerts.internal.watch.Watch;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Observes the cluster once a period, stores what follows from it, and has it sent. Thread-safe.
final class AlertService implements Watch.Outside, AutoCloseable {
    private static final Duration SAVE_PERIOD = Duration.ofMinutes(1);
    private static final Duration SAVE_PERIOD_OF_SERIES = Duration.ofMillis(50);
    private static final Duration LOOK_PERIOD_MAX = Duration.ofSeconds(2);

    private final Duration period;
    private final ConsolePart.Events events;
    private final ClusterReader cluster;
    private final Silences silences = new Silences();
    private final Deliveries deliveries = new Deliveries();
    private final OtherConsoles others;
    private final List<Receiver> receivers;
    private final List<Sender> senders;
    private final List<BackgroundLoop> loops = new CopyOnWriteArrayList<>();

    /// Guards the watch, the store, and what was last stored.
    private final ReentrantLock lock = new ReentrantLock();

    private final Watch watch;
    private final AlertStore store;
    private List<?> stored = List.of();
    private Instant nextSave;

    private volatile List<Incident> incidents = List.of();
    private volatile int series;
    private volatile Optional<String> unwatched = Optional.empty();

    private boolean isClosed;

    private interface Step {
        void run() throws InterruptedException;
    }

    AlertService(ClusterRuntime runtime, AlertSettings settings, ConsolePart.Events events) {
        this.period = settings.rules().period();
        this.events = events;
        this.receivers = settings.receivers();
        this.cluster = new ClusterReader(runtime);
        this.others = new OtherConsoles(runtime, settings.receivers(), silences, deliveries);
        this.watch = new Watch(settings.rules(), this);
        this.store = new AlertStore(settings, runtime.cluster());
        this.nextSave = Instant.now().plus(SAVE_PERIOD);
        load();
        Messages messages = new Messages(runtime.cluster(), settings.consoleUrl());
        this.senders = settings.receivers().stream()
                .map(it -> new Sender(it, messages, deliveries, this::toSend))
                .toList();
    }

    private void load() {
        store.load(watch).ifPresent(state -> {
            watch.restore(state.alerts(), Instant.now());
            state.alerts().stream().filter(it -> !it.hasEnded()).forEach(others::resume);
            state.silences().forEach(silences::merge);
            deliveries.merge(state.deliveries());
            if (!state.marksOwed()) {
                deliveries.merge(
                        new UnmarkedDeliveries(state.alerts(), state.deliveries()).owedTo(receivers, Instant.now()));
            }
        });
        incidents = watch.incidents();
        series = watch.seriesCount();
    }

    /// Begins to watch.
    void start(Supplier<List<KeyedFinding>> findings) {
        repeat("alerts-watch", period, () -> observe(cluster.observe(findings.get())));
        repeat(
                "alerts-consoles",
                period.compareTo(LOOK_PERIOD_MAX) < 0 ? period : LOOK_PERIOD_MAX,
                () -> others.look(ids(it -> !it.hasEnded())));
    }

    private void repeat(String name, Duration every, Step step) {
        loops.add(new BackgroundLoop(name, () -> {
                    long begun = System.nanoTime();
                    step.run();
                    return Duration.ofNanos(
                            Math.max(every.toNanos() / 2, every.toNanos() - (System.nanoTime() - begun)));
                })
                .start());
    }

    private void observe(Observation now) throws InterruptedException {
        unwatched = Optional.of("Some workers have an older version, so only the plain rules watch them.")
                .filter(_ -> now.hasOlderNodes());
        lock.lockInterruptibly();
        try {
            watch.observe(now);
            boolean isTime = now.at().isAfter(nextSave);
            if (isTime) {
                nextSave = now.at().plus(SAVE_PERIOD).plus(SAVE_PERIOD_OF_SERIES.multipliedBy(series));
                if (!store.isLoaded()) {
                    load();
                }
            }
            publish(isTime);
        } finally {
            lock.unlock();
        }
    }

    /// Stores changes before they are sent, so that a restart finds the ids that receivers know.
    private void publish(boolean withSamples) {
        watch.silence(silences.all(), Instant.now());
        List<Incident> now = watch.incidents();
        deliveries.retain(now.stream().map(Incident::id).collect(Collectors.toSet()));
        now.stream()
                .filter(it -> !it.hasEnded())
                .map(Incident::alert)
                .forEach(alert -> receivers.forEach(it -> deliveries.owe(it, alert)));
        AlertStore.State state = new AlertStore.State(now, silences.all(), deliveries.all());
        List<?> summary = List.of(
                now.stream()
                        .map(it -> List.of(it.id(), it.hasEnded(), it.current()))
                        .toList(),
                state.silences(),
                state.deliveries());
        if ((withSamples || !summary.equals(stored)) && store.save(state)) {
            stored = summary;
        }
        log(now);
        incidents = now;
        series = watch.seriesCount();
        senders.forEach(Sender::wake);
        if (withSamples) {
            store.saveSamples(watch);
        }
    }

    private void log(List<Incident> now) {
        Set<String> open = ids(it -> !it.hasEnded());
        for (Incident each : now) {
            if (each.hasEnded() == open.contains(each.id())) {
                events.add(
                        "alerts/" + each.id(),
                        (each.hasEnded() ? "an alert has ended: " : "alert: ")
                                + each.main().finding().title());
            }
        }
    }

    private Set<String> ids(Predicate<Incident> which) {
        return incidents.stream().filter(which).map(Incident::id).collect(Collectors.toSet());
    }

    private List<Alert> toSend() {
        return others.maySend() ? incidents.stream().map(Incident::alert).toList() : List.of();
    }

    @Override
    public String idFor(Symptom symptom, Predicate<String> isTaken) throws InterruptedException {
        return others.idFor(symptom, isTaken);
    }

    @Override
    public List<String> tasksOf(Symptom symptom) throws InterruptedException {
        return cluster.tasksOf(symptom);
    }

    List<Incident> incidents() {
        return incidents;
    }

    int series() {
        return series;
    }

    boolean sends() {
        return !senders.isEmpty() && others.maySend();
    }

    List<Silence> silences() {
        return silences.all();
    }

    /// Adds or shortens a silence. It applies when this returns.
    void silence(Silence silence) throws InterruptedException {
        silences.merge(silence);
        others.shareSilences();
        lock.lockInterruptibly();
        try {
            publish(false);
        } finally {
            lock.unlock();
        }
    }

    /// What keeps alerts from being stored or sent.
    List<String> problems() {
        return Stream.concat(senders.stream().map(Sender::problem), Stream.of(store.problem()))
                .flatMap(Optional::stream)
                .toList();
    }

    /// What is not watched.
    Optional<String> unwatched() {
        return unwatched;
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return; // the console is also closed by the shutdown hook
        }
        isClosed = true;
        boolean wasInterrupted = Thread.interrupted(); // it would close the files of the store
        senders.forEach(Sender::close);
        loops.forEach(BackgroundLoop::close);
        try {
            for (BackgroundLoop each : loops) {
                each.join();
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
        }
        others.close();
        lock.lock();
        try (store) {
            publish(true);
        } finally {
            lock.unlock();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
