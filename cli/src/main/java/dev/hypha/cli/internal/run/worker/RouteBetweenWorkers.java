package dev.hypha.cli.internal.run.worker;

import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Connects a worker to another one at the address that answers first. Hosts behind one NAT reach each other only at
/// their own addresses, and hosts of different networks only at those that the user dials.
final class RouteBetweenWorkers implements Route {
    /// Covers a lost packet, which is sent again after a second.
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /// A new worker dials all others. Together their handshakes would outlast each one's timeout, and begin anew.
    private static final Semaphore HANDSHAKES = new Semaphore(2, true);

    /// A JVM that gets no processor may miss one answer.
    private static final int FAILURES_REPORTED = 2;

    private final AtomicInteger failures = new AtomicInteger();
    private final WorkerList.Entry worker;
    private final Runnable whenUnreachable;
    private volatile boolean isKnown;

    /// An endpoint at which something else has answered.
    private volatile List<Endpoint.Tcp> strangers = List.of();

    /// @param whenUnreachable runs at most once, and only before the first connection
    RouteBetweenWorkers(WorkerList.Entry worker, Runnable whenUnreachable) {
        this.worker = worker;
        this.whenUnreachable = whenUnreachable;
    }

    @Override
    public Connection connect(Dialler dialler) throws InterruptedException {
        Endpoint.Tcp chosen = choose();
        HANDSHAKES.acquire();
        try {
            Connection connection = dialler.connect(chosen);
            isKnown = true;
            return connection;
        } catch (TransportException e) {
            strangers = List.of(chosen);
            throw e;
        } finally {
            HANDSHAKES.release();
        }
    }

    private Endpoint.Tcp choose() throws InterruptedException {
        List<Endpoint.Tcp> candidates = Stream.of(worker.inner(), worker.advertised())
                .distinct()
                .filter(each -> worker.inner().equals(worker.advertised()) || !strangers.contains(each))
                .toList();
        strangers = List.of();
        try {
            return Route.firstThatAnswers(candidates, PATIENCE);
        } catch (ExecutionException e) {
            if (!isKnown && failures.incrementAndGet() >= FAILURES_REPORTED) {
                isKnown = true;
                whenUnreachable.run();
            }
            // A refusal proves the end of a process, but not at an address that may be another machine's.
            throw new TransportException(
                    TransportException.Code.UNREACHABLE,
                    worker.advertised().toString(),
                    "cannot connect: " + e.getMessage(),
                    worker.inner().equals(worker.advertised()) ? e.getCause() : null);
        }
    }
}
