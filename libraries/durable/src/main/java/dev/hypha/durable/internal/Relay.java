package dev.hypha.durable.internal;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.security.Identity;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the requests of a node without the store to a worker, and answers those of others. Thread safe.
///
/// These are messages and not distributed functions, so that a client needs only the right to the function that it
/// submits, and a request waits for no slot.
final class Relay {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /// Longer than the store's own timeout, whose message is the better one.
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int ANSWERING_MAX = 1_024;
    private static final int ASKERS_MAX = 16;
    private static final int ROUNDS_MAX = 3;
    private static final String UNREADABLE = "the worker cannot read a request about durable calls";

    /// Stands for the answer of a node that does not have this library.
    private static final byte[] NO_SERVICE = new byte[0];

    private final NodeBridge node;
    private final Function<List<Identity>, Desk> desks;
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Semaphore answering = new Semaphore(ANSWERING_MAX);
    private volatile @Nullable NodeId preferred;
    private volatile boolean closed;

    /// @param askers those on whose behalf the sender asks. They can only reduce its rights
    record Question(List<String> askers, Request<?> request) {}

    private record Pending(NodeId worker, CompletableFuture<Optional<byte[]>> answer) {}

    /// @param desks opens this node's desk for the given askers
    Relay(NodeBridge node, Function<List<Identity>, Desk> desks) {
        this.node = node;
        this.desks = desks;
    }

    // ---- asking

    /// Asks one worker after the other, beginning with the one that has answered last.
    <T> T ask(Request<T> request, Class<T> type, List<Identity> askers) {
        String question =
                Json.write(new Question(askers.stream().map(Identity::uri).toList(), request));
        try {
            return Json.read(askAll(question, request.repeatable()), type);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Errors.unavailable("the thread was interrupted while it waited for a worker");
        }
    }

    private String askAll(String question, boolean repeatable) throws InterruptedException {
        DurableException trouble = Errors.noStore("neither this node nor a worker that it is connected to has");
        boolean lost = true;
        for (int round = 0; lost && round < ROUNDS_MAX; round++) {
            lost = false;
            for (NodeId worker : workers()) {
                Optional<Answer> answer = askOne(worker, question);
                if (answer.isEmpty()) {
                    lost = true;
                    trouble = Errors.unavailable("node " + worker + " has not answered a request about durable calls");
                    if (!repeatable) {
                        throw trouble;
                    }
                    continue;
                }
                Optional<Answer.Refusal> refusal = answer.get().refusal();
                if (refusal.isEmpty()) {
                    preferred = worker;
                    return answer.get().json();
                }
                if (refusal.get().message().startsWith(UNREADABLE)) { // another worker may have a later release
                    trouble = refusal.get().exception();
                    continue;
                }
                switch (refusal.get().code()) {
                    case Errors.NO_STORE -> {}
                    case Errors.CLOSED -> trouble = Errors.unavailable("node " + worker + " is leaving");
                    case Errors.OTHER_STORE -> trouble = refusal.get().exception();
                    default -> {
                        preferred = refusal.get().kind() == DurableException.Kind.UNAVAILABLE ? null : worker;
                        throw refusal.get().exception();
                    }
                }
            }
        }
        throw trouble;
    }

    private List<NodeId> workers() throws InterruptedException {
        long until = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
        while (true) {
            if (closed) {
                throw Errors.closed();
            }
            List<NodeId> workers = node.peers().values().stream()
                    .filter(each -> each.hello().runsCalls())
                    .map(each -> each.hello().node())
                    .collect(Collectors.toCollection(ArrayList::new));
            if (!workers.isEmpty() || node.runtime().self().runsCalls()) {
                Collections.shuffle(workers);
                @Nullable NodeId first = preferred;
                workers.sort(Comparator.comparing(each -> !each.equals(first)));
                return workers;
            }
            if (System.nanoTime() - until > 0) {
                throw Errors.unavailable("no worker is connected through which this client could reach the store");
            }
            Thread.sleep(PAUSE);
        }
    }

    /// Returns empty if the connection has closed.
    private Optional<Answer> askOne(NodeId worker, String question) throws InterruptedException {
        long number = numbers.incrementAndGet();
        CompletableFuture<Optional<byte[]>> answer = new CompletableFuture<>();
        pending.put(number, new Pending(worker, answer));
        try {
            if (!node.send(DurableLibrary.SECTION, worker, Messages.of(Messages.QUESTION, number, question))) {
                return Optional.empty();
            }
            return answer.get(ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .map(message -> message.length == 0
                            ? Answer.refusing(Errors.noStore("the node lacks"))
                            : Json.read(Messages.text(message), Answer.class));
        } catch (ExecutionException | TimeoutException e) {
            preferred = null;
            throw Errors.unavailable("node " + worker + " has not answered within " + Durations.text(ANSWER_TIMEOUT));
        } finally {
            pending.remove(number);
        }
    }

    void answered(NodeId from, long number, byte[] message) {
        @Nullable Pending waiting = pending.get(number);
        if (waiting != null && waiting.worker().equals(from)) {
            waiting.answer().complete(Optional.of(message));
        }
    }

    void hasNoService(NodeId worker) {
        completeAll(worker, Optional.of(NO_SERVICE));
    }

    void connectionsChanged(NodeId worker) {
        completeAll(worker, Optional.empty());
    }

    private void completeAll(NodeId worker, Optional<byte[]> answer) {
        pending.values().stream()
                .filter(each -> each.worker().equals(worker))
                .forEach(each -> each.answer().complete(answer));
    }

    void close() {
        closed = true;
        pending.values().forEach(each -> each.answer().complete(Optional.empty()));
    }

    // ---- answering

    /// Called on an event loop.
    void asked(PeerInfo from, long number, byte[] message) {
        boolean hasRoom = answering.tryAcquire();
        byte[] kept = hasRoom ? message : NO_SERVICE;
        Thread.startVirtualThread(() -> {
            try {
                Answer answer = hasRoom
                        ? answer(from.identity(), Messages.text(kept))
                        : Answer.refusing(
                                Errors.unavailable("the worker has more than " + ANSWERING_MAX + " open requests"));
                boolean unusedSent = node.send(
                        DurableLibrary.SECTION,
                        from.hello().node(),
                        Messages.of(Messages.ANSWER, number, Json.write(answer)));
            } finally {
                answering.release(hasRoom ? 1 : 0);
            }
        });
    }

    private Answer answer(Identity peer, String text) {
        try {
            Question question = Json.read(text, Question.class);
            if (question.askers().size() > ASKERS_MAX) {
                throw new IllegalArgumentException("it names more than " + ASKERS_MAX + " callers");
            }
            List<Identity> askers = Stream.concat(question.askers().stream().map(Identity::new), Stream.of(peer))
                    .distinct()
                    .toList();
            return Answer.of(question.request().at(desks.apply(askers)));
        } catch (DurableException e) {
            return Answer.refusing(e);
        } catch (RuntimeException e) {
            return Answer.refusing(Errors.badValue(
                    UNREADABLE + " (" + e + "); give it the same release of Hypha as this client, or a later one"));
        }
    }
}
