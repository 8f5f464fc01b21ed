package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.transport.Backoff;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Keeps one worker running on a host while the run wants it: it starts the worker, and after its end the next. It has
/// a thread only between two workers.
final class Supervisor {
    /// A signal may reach the workers before this JVM begins to end, and is no loss to report.
    private static final Duration BEFORE_REPORT = Duration.ofMillis(300);

    /// How long the end of the run waits for a scheduler's reason why a worker is lost.
    private static final Duration REPORT_MAX = Duration.ofSeconds(6);

    /// A scheduler's next host may work where one has failed.
    private static final int SCHEDULED_ATTEMPTS = 3;

    /// The run that the worker belongs to.
    interface Owner {
        Duration grace();

        /// Whether a scheduler replaces the host of a lost worker.
        boolean isScheduled();

        Assignment assign(Host host, Host.Addresses addresses, RunDescription run);

        /// Called when a worker is in the list.
        void ready(Host host, boolean isSuccessor);

        /// Called after the end of a worker, and before its successor starts.
        void lost(Host host) throws InterruptedException;

        /// Called when a worker cannot connect to another one.
        void cannotReach(Host host, String other);
    }

    enum State {
        /// It asks for a machine, or starts a worker there.
        STARTING,
        /// Its last request was refused, for a cause that the user must remove.
        REFUSED,
        RUNNING,
        /// The run has given the worker back, which finishes its calls.
        LEAVING,
        /// The run wants no worker here for now.
        RESTING
    }

    private final Host host;
    private final RunDescription run;
    private final Owner owner;
    private final WorkerList list;
    private final LimitsMet limits;
    private final Messages messages;
    private final WorkerOutput output;
    private final Semaphore reporting = new Semaphore(1);
    private final AtomicInteger failedAttempts = new AtomicInteger();
    private volatile Optional<WorkerProcess> worker = Optional.empty();
    private volatile Optional<Long> readyNanos = Optional.empty();
    private volatile State state = State.STARTING;

    // Guarded by this.
    private Optional<BackgroundLoop> loop = Optional.empty();
    private boolean hasEnded;

    // Used by one loop after the other.
    private final Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15), new SplittableRandom());
    private final Backoff afterRefusals =
            new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(2), new SplittableRandom());
    private boolean hasRun;
    private String lastProblem = "";

    Supervisor(Host host, RunDescription run, Owner owner, WorkerList list, LimitsMet limits, Messages messages) {
        this.host = host;
        this.run = run;
        this.owner = owner;
        this.list = list;
        this.limits = limits;
        this.messages = messages;
        output = new WorkerOutput(host.name(), messages);
    }

    synchronized void start() {
        if (!hasEnded) {
            loop = Optional.of(new BackgroundLoop(RunThreads.named("host"), this::step).start());
        }
    }

    /// Whether its worker runs, or has had its chances, whose failures are reported.
    boolean isSettled() {
        return state != State.STARTING || failedAttempts.get() >= (owner.isScheduled() ? SCHEDULED_ATTEMPTS : 1);
    }

    String name() {
        return host.name();
    }

    State state() {
        return state;
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    boolean hasStartedSince(long nanos) {
        return readyNanos.filter(ready -> ready - nanos > 0).isPresent();
    }

    boolean isTunnelled() {
        return worker.filter(WorkerProcess::isTunnelled).isPresent();
    }

    /// Lets a worker that runs finish its calls, and gives its machine back.
    synchronized void rest() {
        if (state == State.RUNNING) {
            state = State.LEAVING;
            worker.ifPresent(WorkerProcess::leave);
        }
    }

    /// Asks for a worker again after a [#rest].
    synchronized void resume() {
        if (state == State.RESTING) {
            state = State.STARTING;
            start();
        }
    }

    private Duration step() throws InterruptedException {
        if (readyNanos.isEmpty()) {
            return attempt();
        }
        long since = readyNanos.get();
        readyNanos = Optional.empty();
        pauses.reset();
        afterRefusals.reset();
        if (isLeavingElseStarts()) {
            owner.lost(host);
            host.release();
            state = State.RESTING;
            return BackgroundLoop.END;
        }
        reportLoss(worker.orElseThrow(), since);
        return pauses.next();
    }

    private synchronized boolean isLeavingElseStarts() {
        state = state == State.LEAVING ? State.LEAVING : State.STARTING;
        return state == State.LEAVING;
    }

    private void reportLoss(WorkerProcess ended, long sinceNanos) throws InterruptedException {
        long endedNanos = System.nanoTime();
        reporting.acquire();
        try {
            String cause = ended.awaitEnd();
            owner.lost(host);
            Optional<MachineEnd> why = host.whyEnded(ended.carrierErrors());
            why.ifPresent(it -> limits.add(name(), sinceNanos, endedNanos, it));
            report("the worker is lost (" + why.map(MachineEnd::reason).orElse(cause) + "), and "
                    + (owner.isScheduled() ? "is replaced" : "starts again when its host answers"));
        } finally {
            reporting.release();
        }
    }

    private Duration attempt() throws InterruptedException {
        state = State.STARTING;
        try {
            startWorker().whenEnded(this::start);
            return BackgroundLoop.END;
        } catch (LaunchException e) {
            worker.ifPresent(it -> it.end(false));
            if (e.concernsAllHosts()) {
                Thread.sleep(BEFORE_REPORT);
                messages.sayOnce(String.valueOf(e.getMessage()));
            } else {
                report(String.valueOf(e.getMessage()));
            }
            return pauseAfter(e);
        } catch (RuntimeException | Error e) {
            failedAttempts.incrementAndGet();
            throw e;
        }
    }

    /// All requests to a scheduler are alike, so one that it refuses may succeed as long as the run goes on.
    private Duration pauseAfter(LaunchException failure) {
        if (!(failure.concernsAllHosts() && failure.mayPass())) {
            failedAttempts.incrementAndGet();
        }
        if (!failure.mayPass()) {
            state = State.REFUSED;
        }
        if (owner.isScheduled()) {
            return (failure.mayPass() && !failure.concernsAllHosts() ? pauses : afterRefusals).next();
        }
        return !hasRun && !failure.mayPass() ? BackgroundLoop.END : pauses.next();
    }

    private WorkerProcess startWorker() throws InterruptedException {
        Host.Started started;
        WorkerProcess process;
        try {
            started = host.start(run, owner.grace());
            process = follow(started);
        } catch (IOException e) {
            throw LaunchException.ofWorker("the worker cannot be started from this machine: " + e.getMessage());
        }
        worker = Optional.of(process);
        Host.Addresses addresses = started.addresses();
        int port = process.start(owner.assign(host, addresses, run));
        WorkerList.Entry entry = new WorkerList.Entry(
                name(), new Endpoint.Tcp(addresses.outer(), port), new Endpoint.Tcp(addresses.inner(), port));
        readyNanos = Optional.of(System.nanoTime());
        list.put(entry, process.routeTo(entry));
        state = State.RUNNING;
        owner.ready(host, hasRun);
        hasRun = true;
        lastProblem = "";
        return process;
    }

    private WorkerProcess follow(Host.Started started) throws IOException {
        return switch (started) {
            case Host.Child child -> new PipedWorker(child.process(), output, list);
            case Host.Kept kept ->
                new KeptWorker(
                        kept, owner.grace(), new KeeperOutput(output, other -> owner.cannotReach(host, other)), list);
        };
    }

    private void report(String problem) throws InterruptedException {
        Thread.sleep(BEFORE_REPORT);
        if (!problem.equals(lastProblem)) {
            messages.say(name(), problem);
        }
        lastProblem = problem;
    }

    /// Ends a worker of this machine that does not answer, so that its calls are lost and another one starts.
    void killSilent() {
        worker.ifPresent(it -> {
            if (it instanceof PipedWorker local) {
                local.killSilent();
            }
        });
    }

    /// Sends the changes of the list of workers now.
    void heartbeat() {
        worker.ifPresent(WorkerProcess::heartbeat);
    }

    void end(boolean hasReturned) {
        try {
            if (owner.isScheduled()) { // the loss of its worker may be why the program has ended
                var _ = reporting.tryAcquire(REPORT_MAX.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            hasEnded = true;
            loop.ifPresent(BackgroundLoop::close);
        }
        worker.ifPresent(it -> it.end(hasReturned));
        output.end();
    }
}
