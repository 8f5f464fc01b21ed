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
import java.util.concurrent.atomic.AtomicInteger;

/// Keeps one worker running on a host: it starts the worker, waits for its end, and starts the next.
final class Supervisor {
    /// A signal may reach the workers before this JVM begins to end, and is no loss to report.
    private static final Duration BEFORE_REPORT = Duration.ofMillis(300);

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

    private final Host host;
    private final RunDescription run;
    private final Owner owner;
    private final WorkerList list;
    private final Messages messages;
    private final WorkerOutput output;
    private final BackgroundLoop loop =
            new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-host"), this::attempt);
    private volatile Optional<WorkerProcess> worker = Optional.empty();
    private volatile boolean isRunning;
    private volatile boolean hasGivenUp;

    // Changed only by the loop.
    private final Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15), new SplittableRandom());
    private final AtomicInteger endedAttempts = new AtomicInteger();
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

    /// Whether its worker runs, or has had some chances, whose failures are reported.
    boolean isSettledAfter(int attempts) {
        return isRunning || hasGivenUp || endedAttempts.get() >= attempts;
    }

    String name() {
        return host.name();
    }

    boolean isRunning() {
        return isRunning;
    }

    boolean isTunnelled() {
        return worker.filter(WorkerProcess::isTunnelled).isPresent();
    }

    private Duration attempt() throws InterruptedException {
        try {
            String cause = startWorker().awaitEnd();
            isRunning = false;
            owner.lost(host);
            report("the worker is lost (" + cause + "), and "
                    + (owner.isScheduled() ? "is replaced" : "starts again when its host answers"));
            pauses.reset();
            return pauses.next();
        } catch (LaunchException e) {
            worker.ifPresent(it -> it.end(false));
            if (e.concernsAllHosts()) {
                Thread.sleep(BEFORE_REPORT);
                messages.sayOnce(String.valueOf(e.getMessage()));
            } else {
                report(String.valueOf(e.getMessage()));
            }
            hasGivenUp = !hasRun && !e.mayPass();
            return hasGivenUp ? BackgroundLoop.END : pauses.next();
        } finally {
            endedAttempts.incrementAndGet();
        }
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
        list.put(entry, process.routeTo(entry));
        isRunning = true;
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
