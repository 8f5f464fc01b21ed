package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.CarrierSession;
import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.Route;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Backoff;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A worker behind a keeper. A carrier that ends or falls silent is replaced without a word, because the program's
/// client reports a break that matters to calls.
final class KeptWorker extends WorkerProcess {
    /// Heartbeats without a note. Counted, not timed, so that a pause of this JVM does not look like silence.
    private static final int CARRIER_SILENCE_MAX = 10;

    /// At the end there is less time to wait.
    private static final int LAST_SILENCE_MAX = 2;

    private static final String GONE = "its process has ended";

    private final Host.Kept started;
    private final Duration grace;
    private final KeeperOutput output;
    private final WorkerList.Changes changes;
    private final TunnelEntrance tunnel = new TunnelEntrance();
    private final Note secret = new Note(Note.Kind.SECRET, 0, UUID.randomUUID().toString());
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Void> afterEnd = new CompletableFuture<>();
    private final AtomicLong carrierSilence = new AtomicLong();
    private final AtomicLong keeperSilence = new AtomicLong();
    private final Backoff pauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(3), new SplittableRandom());
    private volatile Carrier carrier;
    private volatile CarrierSession session;
    private volatile long carrierSilenceMax;
    private volatile Optional<String> keeper = Optional.empty();
    private volatile Optional<RouteFromProgram> route = Optional.empty();
    private volatile boolean hasReturned;
    private volatile boolean isLeaving;
    private volatile boolean isEnding;
    private volatile String cause = GONE;

    /// Used by the thread that reads.
    private long received;

    KeptWorker(Host.Kept started, Duration grace, KeeperOutput output, WorkerList list) throws IOException {
        this.started = started;
        this.grace = grace;
        this.output = output;
        this.changes = list.changes();
        carrier = started.carrier();
        session = open(carrier);
    }

    private CarrierSession open(Carrier next) {
        carrierSilence.set(0);
        carrierSilenceMax = started.wayBack().isPresent() ? CARRIER_SILENCE_MAX : WorkerMain.missedHeartbeatsMax(grace);
        CarrierSession opened = CarrierSession.ofCommand(next.output(), next.input(), this::heard);
        opened.send(secret);
        tunnel.use(Optional.of(opened));
        return opened;
    }

    private void heard() {
        carrierSilence.set(0);
        keeperSilence.set(0);
    }

    @Override
    void assign(Assignment assignment) {
        send(Note.Kind.INPUT, assignment.line());
        Future<?> heartbeats = RunThreads.every(WorkerMain.HEARTBEAT, this::beat);
        RunThreads.named("notes").start(() -> {
            try {
                cause = follow();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                heartbeats.cancel(false);
                tunnel.close();
                sayFarewell();
                output.close();
                port.completeExceptionally(new EOFException(cause));
                ended.countDown();
                afterEnd.complete(null);
            }
        });
    }

    @Override
    Route routeTo(WorkerList.Entry worker) {
        tunnel.leadTo(worker.inner());
        route = Optional.of(new RouteFromProgram(worker.advertised(), started.roundTrip(), tunnel));
        return route.get();
    }

    @Override
    boolean isTunnelled() {
        return route.filter(RouteFromProgram::isTunnelled).isPresent();
    }

    /// Reads one carrier after the other, and returns why the worker has ended.
    private String follow() throws InterruptedException {
        while (true) {
            OutputBuffer said = new OutputBuffer(System::nanoTime);
            try (OutputStream others = said.newStream(UTF_8)) {
                return readNotes(others);
            } catch (IOException e) {
                tunnel.use(Optional.empty());
                carrier.kill();
                session.close();
            }
            if (keeper.isEmpty() || started.wayBack().isEmpty()) {
                output.show(said.take());
                List<String> errors = carrier.errors();
                return "the connection to its host has ended"
                        + (errors.isEmpty() ? "" : ": " + DisplayText.line(errors.getLast()));
            }
            Optional<String> loss = replaceCarrier(started.wayBack().get());
            if (loss.isPresent()) {
                return loss.get();
            }
        }
    }

    private String readNotes(OutputStream others) throws IOException {
        while (true) {
            Note note = session.read(others);
            if (note.kind() == Note.Kind.GONE) {
                return GONE;
            } else if (note.number() > received + (note.kind() == Note.Kind.ALIVE ? 0 : 1)) {
                throw new IOException("a note is missing, which the next carrier brings");
            }
            heard();
            pauses.reset();
            if (note.kind() == Note.Kind.EXIT) {
                return causeOf(Integer.parseInt(note.text()));
            } else if (note.number() > received) {
                received = note.number();
                take(note);
            }
        }
    }

    private void take(Note note) throws IOException {
        switch (note.kind()) {
            case ADDRESS -> {
                keeper = Optional.of(note.text());
                confirm(note);
            }
            case READY -> port.complete(Integer.parseInt(note.text()));
            case OUTPUT, DROPPED -> {}
            default -> throw new IOException("a keeper cannot send " + note.kind());
        }
        output.take(note);
    }

    /// From then on, the keeper may outlive its carrier.
    private synchronized void confirm(Note address) {
        session.send(new Note(Note.Kind.INPUT, address.number(), changes.next()));
    }

    /// Returns why the worker is given up, if it is.
    private Optional<String> replaceCarrier(Host.WayBack wayBack) throws InterruptedException {
        while (keeperSilence.get() <= WorkerMain.missedHeartbeatsMax(grace)) {
            Thread.sleep(pauses.next());
            boolean isLastAttempt = isEnding;
            try {
                Optional<Carrier> next = wayBack.to(keeper.orElseThrow());
                next.ifPresent(this::use);
                return next.isPresent() ? Optional.empty() : Optional.of(GONE);
            } catch (IOException | LaunchException e) {
                if (isLastAttempt || route.filter(RouteFromProgram::isRefused).isPresent()) {
                    return Optional.of(GONE);
                }
            }
        }
        return Optional.of("no login on its host within the reconnect-grace of " + Durations.text(grace));
    }

    private synchronized void use(Carrier next) {
        carrier = next;
        session = open(next);
        changes.beginAnew(); // the last carrier may have lost some
        heartbeat();
    }

    private synchronized void beat() {
        keeperSilence.incrementAndGet();
        if (carrierSilence.incrementAndGet() > carrierSilenceMax && keeper.isPresent()) {
            carrierSilence.set(0);
            RunThreads.named("kill").start(carrier::kill);
        }
        heartbeat();
    }

    @Override
    void leave() {
        isLeaving = true;
        heartbeat();
    }

    /// The first one on a carrier says all that the worker has to know, so none is kept for the next carrier.
    @Override
    synchronized void heartbeat() {
        boolean closes = isEnding;
        if (keeper.isPresent()) {
            send(Note.Kind.INPUT, hasReturned ? WorkerMain.FINISH : changes.next());
            if (isLeaving) {
                send(Note.Kind.INPUT, WorkerMain.LEAVE);
            }
            if (closes) {
                send(Note.Kind.END_OF_INPUT, "");
            }
        }
    }

    private void send(Note.Kind kind, String text) {
        session.send(new Note(kind, output.shown(), text));
    }

    private void sayFarewell() {
        session.send(Note.FAREWELL);
        session.close();
    }

    @Override
    String awaitEnd() throws InterruptedException {
        ended.await();
        return cause;
    }

    @Override
    void whenEnded(Runnable action) {
        var _ = afterEnd.thenRun(action);
    }

    @Override
    List<String> carrierErrors() {
        return carrier.errors();
    }

    @Override
    void end(boolean hasReturned) {
        this.hasReturned = hasReturned;
        isEnding = true;
        if (started.wayBack().isPresent()) {
            carrierSilenceMax = LAST_SILENCE_MAX;
        }
        heartbeat();
        try {
            while (!ended.await(WorkerMain.endingMax(hasReturned).toMillis(), TimeUnit.MILLISECONDS)) {
                if (!output.takeClosing()) {
                    sayFarewell();
                    break;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
