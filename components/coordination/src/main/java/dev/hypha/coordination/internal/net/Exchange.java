package dev.hypha.coordination.internal.net;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.transport.Features;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends requests to nodes, and matches their replies. It sends each request once. Thread safe; never blocks.
public final class Exchange {
    /// The name of the service.
    public static final String SERVICE = "coordination";

    private final NodeBridge node;
    private final NodeId self;
    private final Function<Request, CompletableFuture<Reply>> local;
    private final AtomicLong ids = new AtomicLong(ThreadLocalRandom.current().nextLong(1L << 48));
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private volatile boolean closed;

    private record Pending(NodeId to, long deadline, CompletableFuture<Reply> reply) {}

    /// Creates an exchange that passes requests for its own node to `local`.
    public Exchange(NodeBridge node, Function<Request, CompletableFuture<Reply>> local) {
        this.node = node;
        this.self = node.runtime().self().id();
        this.local = local;
    }

    public NodeId self() {
        return self;
    }

    public Map<NodeId, PeerInfo> peers() {
        return node.peers();
    }

    /// The latest format of coordination that a node knows, or empty if it is not connected.
    public OptionalInt formatOf(NodeId other) {
        if (other.equals(self)) {
            return OptionalInt.of(2);
        }
        @Nullable PeerInfo peer = peers().get(other);
        return peer == null
                ? OptionalInt.empty()
                : OptionalInt.of((peer.features() & Features.COORDINATION_2) == 0 ? 1 : 2);
    }

    public boolean send(NodeId to, Message message) {
        return node.send(SERVICE, to, Message.CODEC.encode(message));
    }

    /// Sends a request. The result is a [Reply.Retry] if there is no answer in time; it never fails.
    public CompletableFuture<Reply> ask(NodeId to, Request request, Duration timeout) {
        long id = ids.incrementAndGet();
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        pending.put(id, new Pending(to, System.nanoTime() + timeout.toNanos(), reply));
        if (closed) {
            answered(to, id, Reply.failed("the runtime is closed"));
        } else if (to.equals(self)) {
            var unusedStage = local.apply(request).thenAccept(answer -> answered(to, id, answer));
        } else if (!send(to, new Message.Ask(id, request))) {
            answered(to, id, Reply.failed("node " + to + " is not connected"));
        }
        return reply;
    }

    public void answered(NodeId from, long id, Reply reply) {
        @Nullable Pending asked = pending.get(id);
        if (asked != null && asked.to().equals(from) && pending.remove(id, asked)) {
            asked.reply().complete(reply);
        }
    }

    /// Gives the same reply to all open requests to a node.
    public void answerAll(NodeId from, Reply reply) {
        List.copyOf(pending.keySet()).forEach(id -> answered(from, id, reply));
    }

    public void tick(long now) {
        pending.forEach((id, asked) -> {
            if (closed || now - asked.deadline() >= 0) {
                answered(asked.to(), id, Reply.failed("node " + asked.to() + " does not answer"));
            }
        });
    }

    public void close() {
        closed = true;
        tick(System.nanoTime());
    }

    /// Waits for a future that does not fail.
    public static <T> T await(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("coordination has failed unexpectedly", e.getCause());
        }
    }

    /// Completes when all futures have.
    public static CompletableFuture<?> all(Collection<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }
}
