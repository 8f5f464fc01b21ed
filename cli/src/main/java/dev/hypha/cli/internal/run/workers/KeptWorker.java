package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Backoff;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportException;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A worker behind a keeper. A carrier that ends or falls silent is replaced without a word, because the program's
/// client reports a break that matters to calls.
final class KeptWorker extends WorkerProcess {
    /// Heartbeats without a note. Counted, not timed, so that a pause of this JVM does not look like silence.
    private static final int CARRIER_SILENCE_MAX = 10;

    /// At the end there is less time to wait.
    private static final int LAST_SILENCE_MAX = 2;

    /// Refused logins in quick succession could get the user locked out.
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(15);

    private static final String GONE = "its process has ended";

    private final Host.WayBack wayBack;
    private final WorkerOutput output;
    private final WorkerList list;
    private final Note secret = new Note(Note.Kind.SECRET, 0, UUID.randomUUID().toString());
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicLong carrierSilence = new AtomicLong();
    private final AtomicLong keeperSilence = new AtomicLong();
    private final Backoff pauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(3), new SplittableRandom());
    private volatile Carrier carrier;
    private volatile int carrierSilenceMax = CARRIER_SILENCE_MAX;
    private volatile Optional<String> keeper = Optional.empty();
    private volatile long received;
    private volatile boolean hasReturned;
    private volatile boolean isEnding;
    /// Printing may block for any time, as behind a pager, and no note is read meanwhile.
    private volatile boolean isPrinting;
    private volatile String cause = GONE;

    KeptWorker(Carrier first, Host.WayBack wayBack, WorkerOutput output, WorkerList list) {
        carrier = first;
        this.wayBack = wayBack;
        this.output = output;
        this.list = list;
    }

    @Override
    void assign(Assignment assignment) {
        use(carrier);
        send(Note.Kind.INPUT, assignment.line());
        BackgroundLoop heartbeats = new BackgroundLoop(thread("heartbeat"), this::beat).start();
        thread("output").start(() -> {
            try {
                cause = follow(assignment);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                heartbeats.close();
                sayFarewell();
                port.completeExceptionally(new EOFException(cause));
                ended.countDown();
            }
        });
    }

    /// Reads one carrier after the other, and returns why the worker has ended.
    private String follow(Assignment assignment) throws InterruptedException {
        while (true) {
            OutputBuffer said = new OutputBuffer(System::nanoTime);
            try (OutputStream others = said.newStream(UTF_8)) {
                return readNotes(others);
            } catch (IOException e) {
                carrier.kill();
            }
            if (keeper.isEmpty()) {
                output.show(said.take());
                return "the connection to its host has ended";
            }
            Optional<String> loss = replaceCarrier(assignment);
            if (loss.isPresent()) {
                return loss.get();
            }
        }
    }

    private String readNotes(OutputStream others) throws IOException {
        while (true) {
            Note note = Note.read(carrier.process().getInputStream(), others);
            if (note.kind() == Note.Kind.GONE) {
                return GONE;
            } else if (note.number() > received + (note.kind() == Note.Kind.ALIVE ? 0 : 1)) {
                throw new IOException("a note is missing, which the next carrier brings");
            }
            carrierSilence.set(0);
            keeperSilence.set(0);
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
                heartbeat(); // from this confirmation on, the keeper outlives its carrier
            }
            case READY -> port.complete(Integer.parseInt(note.text()));
            case OUTPUT -> show(new OutputBuffer.Printed(List.of(note.text()), 0));
            case DROPPED -> show(new OutputBuffer.Printed(List.of(), Long.parseLong(note.text())));
            default -> throw new IOException("a keeper cannot send " + note.kind());
        }
    }

    private void show(OutputBuffer.Printed printed) {
        isPrinting = true;
        try {
            output.show(printed);
        } finally {
            isPrinting = false;
        }
    }

    /// Returns why the worker is given up, if it is.
    private Optional<String> replaceCarrier(Assignment assignment) throws InterruptedException {
        while (keeperSilence.get() <= WorkerMain.missedHeartbeatsMax(assignment.grace())) {
            Thread.sleep(pauses.next());
            boolean isLastAttempt = isEnding;
            try {
                use(wayBack.to(keeper.orElseThrow()));
                heartbeat();
                return Optional.empty();
            } catch (IOException | LaunchException e) {
                if (isLastAttempt || portRefuses(assignment.address())) {
                    return Optional.of(GONE);
                } else if (e instanceof LaunchException failure && !failure.mayPass()) {
                    Thread.sleep(AFTER_REFUSAL);
                }
            }
        }
        return Optional.of("no login on its host within the reconnect-grace of " + Durations.text(assignment.grace()));
    }

    /// The proof of the worker's end on a host that takes no logins.
    private boolean portRefuses(String address) {
        try {
            if (port.isDone()) {
                dial(new Endpoint.Tcp(address, port.join()));
            }
            return false;
        } catch (IOException e) {
            return new TransportException(TransportException.Code.UNREACHABLE, address, GONE, e).isRefusedByHost();
        }
    }

    private Duration beat() {
        if (!isPrinting) {
            keeperSilence.incrementAndGet();
            dropSilentCarrier();
        }
        heartbeat();
        return WorkerMain.HEARTBEAT;
    }

    private synchronized void dropSilentCarrier() {
        if (carrierSilence.incrementAndGet() > carrierSilenceMax && keeper.isPresent()) {
            carrier.kill();
        }
    }

    private synchronized void use(Carrier next) {
        carrier = next;
        carrierSilence.set(0);
        carrierSilenceMax = CARRIER_SILENCE_MAX;
        send(secret);
    }

    /// Each one says all that the worker has to know, so none is kept for the next carrier.
    @Override
    synchronized void heartbeat() {
        boolean closes = isEnding;
        if (keeper.isPresent()) {
            send(Note.Kind.INPUT, hasReturned ? WorkerMain.FINISH : list.line());
            if (closes) {
                send(Note.Kind.END_OF_INPUT, "");
            }
        }
    }

    private void send(Note.Kind kind, String text) {
        send(new Note(kind, received, text));
    }

    private synchronized void send(Note note) {
        try {
            note.writeTo(carrier.input());
        } catch (IOException e) {
            // The reader finds the end of this carrier too.
        }
    }

    private void sayFarewell() {
        send(Note.FAREWELL);
        carrier.closeInput();
    }

    @Override
    String awaitEnd() throws InterruptedException {
        ended.await();
        return cause;
    }

    @Override
    void end(boolean hasReturned) {
        this.hasReturned = hasReturned;
        isEnding = true;
        carrierSilenceMax = LAST_SILENCE_MAX;
        heartbeat();
        try {
            if (!ended.await(WorkerMain.endingMax(hasReturned).toMillis(), TimeUnit.MILLISECONDS)) {
                sayFarewell();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
