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
    private final Map<Long, OpenRequest> pending = new ConcurrentHashMap<>();
    private final LongAnswers longAnswers = new LongAnswers(this::send);
    private volatile boolean closed;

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

    /// The latest format of coordination that a node knows, or empty if it is not connected. The third has only
    /// further messages, and stores nothing new.
    public OptionalInt formatOf(NodeId other) {
        if (other.equals(self)) {
            return OptionalInt.of(3);
        }
        @Nullable PeerInfo peer = peers().get(other);
        if (peer == null) {
            return OptionalInt.empty();
        } else if ((peer.features() & Features.COORDINATION_3) != 0) {
            return OptionalInt.of(3);
        }
        return OptionalInt.of((peer.features() & Features.COORDINATION_2) == 0 ? 1 : 2);
    }

    public boolean send(NodeId to, Message message) {
        return node.send(SERVICE, to, Message.CODEC.encode(message));
    }

    /// Sends a request. The result is a [Reply.Retry] if there is no answer in time; it never fails.
    public CompletableFuture<Reply> ask(NodeId to, Request request, Duration timeout) {
        return open(to, request, timeout).reply();
    }

    /// Sends a request that its sender may want to repeat.
    public OpenRequest open(NodeId to, Request request, Duration timeout) {
        long id = ids.incrementAndGet();
        OpenRequest open = new OpenRequest(to, timeout);
        pending.put(id, open);
        if (closed) {
            answered(to, id, Reply.failed("the runtime is closed"));
        } else if (to.equals(self)) {
            var unusedStage = local.apply(request).thenAccept(answer -> answered(to, id, answer));
        } else if (!send(to, new Message.Ask(id, request))) {
            answered(to, id, Reply.failed("node " + to + " is not connected"));
        }
        return open;
    }

    /// Answers the request of another node.
    public void answer(PeerInfo asker, long id, Reply reply) {
        NodeId to = asker.hello().node();
        byte[] bytes = Message.CODEC.encode(new Message.Answer(id, reply));
        if (bytes.length < LongAnswers.BYTES_MIN || (asker.features() & Features.COORDINATION_3) == 0) {
            node.send(SERVICE, to, bytes);
        } else if (!longAnswers.add(to, id, bytes)) {
            send(to, new Message.Answer(id, Reply.failed("node " + self + " is busy with other long answers")));
        }
    }

    public void sendPage(NodeId to, long id) {
        longAnswers.sendPage(to, id);
    }

    public void received(NodeId from, Message.Page page) {
        @Nullable OpenRequest asked = pending.get(page.id());
        if (asked == null || !asked.to.equals(from) || !asked.add(page)) {
            return;
        }
        if (asked.receivedBytes() < page.total()) {
            send(from, new Message.PageWanted(page.id()));
        } else if (Message.CODEC.decode(asked.takeBytes()) instanceof Message.Answer(long id, Reply reply)) {
            answered(from, id, reply);
        }
    }

    /// Records that messages to or from a node may have been lost.
    public void connectionsChanged(NodeId peer) {
        pending.values().stream().filter(each -> each.to.equals(peer)).forEach(OpenRequest::connectionsChanged);
    }

    public void answered(NodeId from, long id, Reply reply) {
        @Nullable OpenRequest asked = pending.get(id);
        if (asked != null && asked.to.equals(from) && pending.remove(id, asked)) {
            asked.reply().complete(reply);
        }
    }

    /// Gives the same reply to all open requests to a node.
    public void answerAll(NodeId from, Reply reply) {
        List.copyOf(pending.keySet()).forEach(id -> answered(from, id, reply));
    }

    public void tick(long now) {
        pending.forEach((id, asked) -> {
            if (closed || asked.isOverdue(now)) {
                answered(asked.to, id, Reply.failed("node " + asked.to + " does not answer"));
            }
        });
        longAnswers.tick(now);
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
