package dev.hypha.durable.internal;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.security.Identity;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Hello;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the requests of a node without the store to a worker, whose [Responder] answers them. Thread safe.
///
/// These are messages and not distributed functions, so that a client needs only the right to the function that it
/// submits, and a request waits for no slot.
final class Relay {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /// Longer than the store's own timeout, whose message is the better one.
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration FIRST_REPEAT = Duration.ofSeconds(1);

    /// Stands for the answer of a node that does not have this library.
    private static final byte[] NO_SERVICE = new byte[0];

    private final NodeBridge node;
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private volatile @Nullable NodeId preferred;
    private volatile boolean closed;

    /// @param askers those on whose behalf the sender asks. They can only reduce its rights
    record Question(List<String> askers, Request<?> request) {}

    /// @param news gets a permit for the answer, and for each change of the connections to the worker
    private record Pending(NodeId worker, AtomicReference<byte @Nullable []> answer, Semaphore news) {
        void complete(byte[] message) {
            answer.compareAndSet(null, message);
            news.release();
        }
    }

    Relay(NodeBridge node) {
        this.node = node;
    }

    /// Asks one worker after the other, beginning with the one that has answered last.
    <T> T ask(Request<T> request, Class<T> type, List<Identity> askers) {
        String question =
                Json.write(new Question(askers.stream().map(Identity::uri).toList(), request));
        try {
            return Json.read(askAll(request, question), type);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Errors.unavailable("the thread was interrupted while it waited for a worker");
        }
    }

    private String askAll(Request<?> request, String question) throws InterruptedException {
        DurableException trouble = Errors.noStore("neither this node nor a worker that it is connected to has");
        long until = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
        boolean lost = false; // then the only worker with a store may be about to return
        do {
            if (lost) {
                Thread.sleep(PAUSE);
            }
            for (Hello worker : workers(lost || !node.runtime().self().runsCalls())) {
                Optional<Answer> answer = askOne(worker, request, question);
                if (answer.isEmpty()) {
                    lost = true;
                    trouble = unanswered(worker);
                    continue;
                }
                Optional<Answer.Refusal> refusal = answer.get().refusal();
                if (refusal.isEmpty()) {
                    preferred = worker.node();
                    return answer.get().json();
                }
                if (anotherMayAnswer(request, refusal.get())) {
                    trouble = refusal.get().exception();
                    continue;
                }
                switch (refusal.get().code()) {
                    case Errors.NO_STORE -> {}
                    case Errors.CLOSED -> trouble = Errors.unavailable("node " + worker.node() + " is leaving");
                    case Errors.OTHER_STORE -> trouble = refusal.get().exception();
                    default -> {
                        preferred = refusal.get().kind() == DurableException.Kind.UNAVAILABLE ? null : worker.node();
                        throw refusal.get().exception();
                    }
                }
            }
        } while (lost && System.nanoTime() - until < 0);
        throw trouble;
    }

    /// Another worker may have a later release, or the function whose values are to be shown.
    private static boolean anotherMayAnswer(Request<?> request, Answer.Refusal refusal) {
        boolean shows = request instanceof Request.ShowArguments || request instanceof Request.ShowResult;
        return refusal.message().startsWith(Responder.UNREADABLE)
                || (shows && refusal.code().equals(Errors.UNREADABLE));
    }

    /// @param awaitsOne whether it is an error that none is connected
    private List<Hello> workers(boolean awaitsOne) throws InterruptedException {
        long until = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
        while (true) {
            if (closed) {
                throw Errors.closed();
            }
            List<Hello> workers = node.peers().values().stream()
                    .map(PeerInfo::hello)
                    .filter(Hello::runsCalls)
                    .collect(Collectors.toCollection(ArrayList::new));
            if (!workers.isEmpty() || !awaitsOne) {
                Collections.shuffle(workers);
                @Nullable NodeId first = preferred;
                workers.sort(Comparator.comparing(each -> !each.node().equals(first)));
                return workers;
            }
            if (System.nanoTime() - until > 0) {
                throw Errors.unavailable("no worker is connected through which this client could reach the store");
            }
            Thread.sleep(PAUSE);
        }
    }

    /// Asks one process until it answers, also over new connections.
    ///
    /// @return empty if it is gone
    /// @throws DurableException if it may have carried out a request that no other worker may repeat
    private Optional<Answer> askOne(Hello worker, Request<?> request, String question) throws InterruptedException {
        long number = numbers.incrementAndGet();
        Pending waiting = new Pending(worker.node(), new AtomicReference<>(), new Semaphore(0));
        pending.put(number, waiting);
        try {
            if (!send(worker, Messages.QUESTION, number, question)) {
                return Optional.empty();
            }
            long until = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
            for (long pause = FIRST_REPEAT.toNanos(); System.nanoTime() - until < 0; ) {
                boolean hasNews =
                        waiting.news().tryAcquire(Math.min(pause, until - System.nanoTime()), TimeUnit.NANOSECONDS);
                waiting.news().drainPermits();
                boolean isThere = waiting.answer().get() != null || awaitConnection(worker, request.isOrder());
                byte @Nullable [] message = waiting.answer().get();
                if (message != null) {
                    return Optional.of(
                            message.length == 0
                                    ? Answer.refusing(Errors.noStore("the node lacks"))
                                    : Json.read(Messages.text(message), Answer.class));
                } else if (!isThere && request.repeatable()) {
                    return Optional.empty();
                } else if (!isThere) {
                    throw unanswered(worker);
                }
                // Also without news: the worker may have answered over a connection that only this side knows closed.
                byte type = hasNews && request.repeatable() ? Messages.QUESTION : Messages.QUESTION_AGAIN;
                boolean unusedSent = send(worker, type, number, question);
                pause = hasNews ? FIRST_REPEAT.toNanos() : pause * 2;
            }
            preferred = null;
            throw Errors.unavailable(
                    "node " + worker.node() + " has not answered within " + Durations.text(ANSWER_TIMEOUT));
        } finally {
            pending.remove(number);
        }
    }

    private static DurableException unanswered(Hello worker) {
        return Errors.unavailable("node " + worker.node() + " has not answered a request about durable calls");
    }

    private boolean send(Hello worker, byte type, long number, String question) {
        return node.send(DurableLibrary.SECTION, worker.node(), Messages.of(type, number, question));
    }

    /// Returns whether a process is connected. Only that one knows whether it has carried out an order, so an order
    /// waits for it to return.
    private boolean awaitConnection(Hello worker, boolean isOrder) throws InterruptedException {
        long until = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
        while (!closed) {
            @Nullable PeerInfo peer = node.peers().get(worker.node());
            if (peer != null) {
                return peer.hello().incarnation() == worker.incarnation();
            } else if (!isOrder || System.nanoTime() - until > 0) {
                break;
            }
            Thread.sleep(PAUSE);
        }
        return false;
    }

    void answered(NodeId from, long number, byte[] message) {
        @Nullable Pending waiting = pending.get(number);
        if (waiting != null && waiting.worker().equals(from)) {
            waiting.complete(message);
        }
    }

    void hasNoService(NodeId worker) {
        pendingAt(worker).forEach(each -> each.complete(NO_SERVICE));
    }

    void connectionsChanged(NodeId worker) {
        pendingAt(worker).forEach(each -> each.news().release());
    }

    private Stream<Pending> pendingAt(NodeId worker) {
        return pending.values().stream().filter(each -> each.worker().equals(worker));
    }

    void close() {
        closed = true;
        pending.values().forEach(each -> each.news().release());
    }
}
