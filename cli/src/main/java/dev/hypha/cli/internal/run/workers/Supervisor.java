package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.transport.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/// Keeps one worker running on a host: it starts the worker, waits for its end, and starts the next.
final class Supervisor {
    /// A signal may reach the workers before this JVM begins to end, and is no loss to report.
    private static final Duration BEFORE_REPORT = Duration.ofMillis(300);

    /// The run that the worker belongs to.
    interface Owner {
        Duration grace();

        Assignment assign(Host host, Host.Started started, RunDescription run);

        /// Called after the end of a worker, and before its successor starts.
        void lost(Host host) throws InterruptedException;
    }

    private final Host host;
    private final RunDescription run;
    private final Owner owner;
    private final WorkerList list;
    private final Messages messages;
    private final WorkerOutput output;
    private final BackgroundLoop loop =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-host"), this::attempt);
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private volatile Optional<WorkerProcess> worker = Optional.empty();
    private volatile boolean isRunning;

    // Used only by the loop.
    private final Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15), new SplittableRandom());
    private boolean hasRun;
    private String lastProblem = "";

    Supervisor(Host host, RunDescription run, Owner owner, WorkerList list, Messages messages) {
        this.host = host;
        this.run = run;
        this.owner = owner;
        this.list = list;
        this.messages = messages;
        output = new WorkerOutput(host.name(), messages);
    }

    void start() {
        loop.start();
    }

    void awaitFirstAttempt() throws InterruptedException {
        firstAttempt.await();
    }

    String name() {
        return host.name();
    }

    boolean isRunning() {
        return isRunning;
    }

    private Duration attempt() throws InterruptedException {
        try {
            String cause = startWorker().awaitEnd();
            isRunning = false;
            owner.lost(host);
            report("the worker is lost (" + cause + "), and starts again when its host answers");
            pauses.reset();
            return pauses.next();
        } catch (LaunchException e) {
            worker.ifPresent(it -> it.end(false));
            report(String.valueOf(e.getMessage()));
            return hasRun || e.mayPass() ? pauses.next() : BackgroundLoop.END;
        } finally {
            firstAttempt.countDown();
        }
    }

    private WorkerProcess startWorker() throws InterruptedException {
        Host.Started started;
        try {
            started = host.start(run, owner.grace());
        } catch (IOException e) {
            throw LaunchException.ofWorker("the worker cannot be started from this machine: " + e.getMessage());
        }
        WorkerProcess process = started.wayBack().isPresent()
                ? new KeptWorker(started.carrier(), started.wayBack().get(), output, list)
                : new PipedWorker(started.carrier(), output, list);
        worker = Optional.of(process);
        list.put(name(), process.start(owner.assign(host, started, run)).toString());
        if (firstAttempt.getCount() == 0) {
            messages.say(name(), hasRun ? "the worker is back" : "the worker has joined");
        }
        hasRun = true;
        isRunning = true;
        lastProblem = "";
        firstAttempt.countDown();
        return process;
    }

    private void report(String problem) throws InterruptedException {
        Thread.sleep(BEFORE_REPORT);
        if (!problem.equals(lastProblem)) {
            messages.say(name(), problem);
        }
        lastProblem = problem;
    }

    /// Sends the list of workers now.
    void heartbeat() {
        worker.ifPresent(WorkerProcess::heartbeat);
    }

    void end(boolean hasReturned) {
        loop.close();
        worker.ifPresent(it -> it.end(hasReturned));
        output.end();
    }
}
