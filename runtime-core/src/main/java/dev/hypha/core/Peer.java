package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.code.Abilities;
import dev.hypha.core.internal.frames.FactsFrame;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Backoff;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.TransportException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps a connection to one other node: connects, waits until the connection is lost, and connects again with
/// increasing pauses. When a connection is renewed, the old one stays open until its calls have ended, and new calls
/// use the new one.
final class Peer implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(Peer.class);
    private static final Duration PAUSE_FIRST = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);
    /// How long a replaced connection can still be used: a thread that has just chosen it can then send its call
    /// without another attempt.
    private static final Duration PARTING_PAUSE = Duration.ofSeconds(1);

    private final NodeBase node;
    private final Routing routing;
    private final Runnable whenSelf;
    private final Endpoint endpoint;
    private final Set<CallerLink> links = ConcurrentHashMap.newKeySet();
    private volatile @Nullable CallerLink link;
    private volatile @Nullable Hello lastHello;
    /// The last facts that the node reported, without labels that it may not claim.
    private volatile @Nullable FactsFrame lastFacts;
    /// The functions that the node could run when its last connection was lost.
    private volatile Abilities lastAbilities = Abilities.UNKNOWN;
    private volatile String lastError = "not tried yet";
    private volatile boolean hasFailed;
    private volatile boolean hasConnected;
    private volatile boolean closed;

    @GuardedBy("this")
    private @Nullable Thread thread;
    /// Whether the last attempt failed for a reason that remains until someone changes a setting, a certificate
    /// or a program.
    private volatile boolean refused;
    /// Whether a node of this cluster refused the last attempt.
    private volatile boolean turnedAway;
    /// When the other side accepted the connection whose handshake is not finished yet; null if there is none.
    private volatile @Nullable Long reachedNanos;

    /// @param whenSelf runs if the endpoint turns out to be this node's own
    Peer(NodeBase node, Routing routing, Runnable whenSelf, Endpoint endpoint) {
        this.node = node;
        this.routing = routing;
        this.whenSelf = whenSelf;
        this.endpoint = endpoint;
    }

    /// Begins to connect, unless it has begun already.
    synchronized void start() {
        if (thread != null) {
            return;
        }
        thread = Thread.ofVirtual()
                .name("hypha-peer-" + endpoint)
                .start(ErrorGuard.restarting("the connection to " + endpoint, this::keepConnected));
    }

    private void keepConnected() {
        lastError = "no answer yet";
        Backoff backoff = new Backoff(PAUSE_FIRST, PAUSE_MAX, ThreadLocalRandom.current());
        while (!closed) {
            try {
                stayConnected();
                backoff.reset();
            } catch (TransportException e) {
                if (e.code() == TransportException.Code.SELF) {
                    LOG.debug("node {} is at {} itself and skips it", node.id(), endpoint);
                    whenSelf.run();
                    return;
                }
                String error = String.valueOf(e.getMessage());
                if (!error.equals(lastError)) {
                    String line =
                            "node " + node.id() + " cannot reach " + endpoint + ": " + error + "; it keeps trying";
                    if (e.isFinal() || e.code() == TransportException.Code.DUPLICATE_NODE) {
                        LOG.warn(line);
                    } else {
                        LOG.info(line);
                    }
                }
                lastError = error;
                hasFailed = true;
                refused = e.isFinal();
                turnedAway = e.isRefusal() && e.code() != TransportException.Code.WRONG_CLUSTER;
                reachedNanos = null;
                if (e.isRefusedByHost()) {
                    metNode().ifPresent(routing.undecided()::portRefuses);
                }
                failed(e);
            } catch (InterruptedException e) {
                return;
            }
            try {
                Thread.sleep(backoff.next());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void failed(TransportException e) {
        node.events()
                .report(self -> new RuntimeEvent.ConnectionFailed(
                        self, endpoint.toString(), e.code().text()));
    }

    /// Connects, and renews the connection whenever necessary, until it is lost.
    private void stayConnected() throws InterruptedException {
        Line line = connect(lastHello == null ? RuntimeEvent.Opening.DIALLED : RuntimeEvent.Opening.RECONNECTED);
        LOG.debug("node {} is connected to {}", node.id(), line.link().peerId());
        while (line.stands()) {
            line = renewed(line);
        }
    }

    private Line connect(RuntimeEvent.Opening how) throws InterruptedException {
        Line line = new Line();
        long start = System.nanoTime();
        Connection opened = node.transport().connect(endpoint, node.hello(), node.values(), line);
        node.events().connectionOpened(opened, how, System.nanoTime() - start);
        if (closed && !line.link().isRetired()) {
            retire(line.link(), unwanted()); // calls may have been sent over it before this thread continued
        }
        routing.destinations().changed();
        hasConnected = true;
        return line;
    }

    /// Opens a new connection. The old one is used as long as this fails.
    private Line renewed(Line old) throws InterruptedException {
        Backoff backoff = new Backoff(PAUSE_FIRST, PAUSE_MAX, ThreadLocalRandom.current());
        while (!old.isLost()) {
            try {
                Line fresh = connect(RuntimeEvent.Opening.RENEWED);
                LOG.debug(
                        "node {} has renewed its connection to {}",
                        node.id(),
                        fresh.link().peerId());
                retire(old.link(), "the connection was renewed");
                return fresh;
            } catch (TransportException e) {
                LOG.warn(
                        "node {} cannot renew its connection to {}: {}; it keeps the old one and tries again",
                        node.id(),
                        endpoint,
                        e.getMessage());
                failed(e);
                Thread.sleep(backoff.next());
            }
        }
        return old;
    }

    /// One of the successive connections to the node.
    private final class Line implements FrameHandler.Factory, CallerLink.Owner {
        private final Semaphore news = new Semaphore(0);
        private volatile @Nullable CallerLink own;
        private volatile boolean lost;

        @Override
        public void reached() {
            reachedNanos = System.nanoTime();
        }

        @Override
        public Duration reconnectGrace() {
            return node.reconnectGrace();
        }

        @Override
        public FrameHandler create(Connection opened) {
            refused = false;
            turnedAway = false;
            reachedNanos = null;
            CallerLink opening = new CallerLink(node, routing, opened, this);
            own = opening;
            routing.witnesses().opened(opening, node.hello().runsCalls());
            node.agreements().offer(opened);
            lastHello = opened.peer().hello();
            lastFacts = opening.callee().facts();
            links.add(opening);
            synchronized (Peer.this) {
                link = opening;
            }
            node.gossip().opened(opened);
            node.services().opened(opened);
            return opening;
        }

        CallerLink link() {
            @Nullable CallerLink made = own;
            if (made == null) {
                throw new IllegalStateException("not connected");
            }
            return made;
        }

        /// Waits until the connection is lost or must be renewed.
        ///
        /// @return false if it is lost
        boolean stands() throws InterruptedException {
            news.acquire();
            return !lost;
        }

        boolean isLost() {
            return lost;
        }

        @Override
        public void renewalDue(CallerLink due) {
            news.release();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the very link is meant
        public void closed(CallerLink gone) {
            lost = true;
            lastFacts = gone.callee().facts();
            lastAbilities = gone.callee().abilities();
            links.remove(gone);
            synchronized (Peer.this) {
                if (link == gone) {
                    link = null;
                }
            }
            news.release();
            routing.destinations().changed();
        }
    }

    /// Sends no new calls over a link, and closes it when its calls have ended.
    private void retire(CallerLink old, String why) {
        old.retire();
        Thread.ofVirtual().name("hypha-parting-" + endpoint).start(() -> {
            try {
                while (!old.isClosed() && !old.isParted()) {
                    Thread.sleep(PARTING_PAUSE);
                    old.partIfQuiet();
                }
                old.connection().close(new CloseReason(CloseReason.Kind.LOCAL, why));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    boolean isUntried() {
        return !hasFailed && !hasConnected;
    }

    boolean isConnected() {
        return link != null;
    }

    @Nullable
    CallerLink link() {
        return link;
    }

    /// The current connection, and earlier ones that still have unfinished calls.
    Set<CallerLink> links() {
        return links;
    }

    /// The node that was connected last, if any.
    Optional<NodeId> metNode() {
        return Optional.ofNullable(lastHello).map(Hello::node);
    }

    /// Whether attempts are useless until someone changes a setting, a certificate or a program.
    boolean isRefused() {
        return refused && !isConnected();
    }

    /// Whether a node of this cluster refuses this one.
    boolean isTurnedAway() {
        return turnedAway && !isConnected();
    }

    String describe() {
        @Nullable Long reached = reachedNanos;
        // A new attempt must not hide why the last one was refused. Either side may detect a duplicate name.
        boolean answered = refused || turnedAway || lastError.contains(TransportException.Code.DUPLICATE_NODE.text());
        if (reached != null && !answered) {
            return endpoint + ": something takes connections there, and has said nothing for "
                    + Duration.ofNanos(System.nanoTime() - reached).toMillis()
                    + " ms: another program has the port, or the node hangs; see whose port it is (ss -ltnp)";
        }
        return lastError.contains(endpoint.toString()) ? lastError : endpoint + ": " + lastError;
    }

    /// Describes the node, with the data of its connection if there is one.
    NodeInfo info(@Nullable CallerLink connected) {
        @Nullable Hello hello = lastHello;
        NodeInfo.State state = connected == null
                ? NodeInfo.State.CONNECTING
                : connected.isDraining() ? NodeInfo.State.DRAINING : NodeInfo.State.ACTIVE;
        @Nullable
        FactsFrame facts = connected == null ? lastFacts : connected.callee().facts();
        if (hello == null || facts == null) {
            return new NodeInfo(placeholder(), Map.of(), List.of(), true, false, state);
        }
        Map<String, String> labels = connected == null
                ? facts.labels()
                : LabelProof.join(
                        facts.labels(), node.proof().of(connected.connection().peer()));
        return NodeAmounts.withIncarnation(
                new NodeInfo(hello.node(), labels, facts.taints(), hello.runsCalls(), false, state),
                connected == null ? hello : connected.connection().peer().hello());
    }

    /// The functions that the node can run, according to its connection, or to the last one.
    Abilities abilities(@Nullable CallerLink connected) {
        return connected == null ? lastAbilities : connected.callee().abilities();
    }

    /// A name for a node whose own name is not known yet.
    private NodeId placeholder() {
        String safe = endpoint.toString().replaceAll("[^a-zA-Z0-9._-]+", "_");
        return new NodeId(safe.substring(Math.max(0, safe.length() - NodeId.NAME_LENGTH_MAX)));
    }

    /// Sends no more calls to the node, and closes its connections when their calls have ended.
    void retire() {
        stop();
        links.forEach(each -> {
            if (!each.isRetired()) {
                retire(each, unwanted());
            }
        });
    }

    private String unwanted() {
        return "node " + node.id() + " keeps no connection to " + endpoint + " any more";
    }

    @Override
    public void close() {
        stop();
        CloseReason why = new CloseReason(CloseReason.Kind.LOCAL, "node " + node.id() + " closes");
        links.forEach(each -> each.connection().close(why));
    }

    /// Stops connecting.
    private void stop() {
        closed = true;
        Thread running;
        synchronized (this) {
            running = thread == null ? Thread.currentThread() : thread;
        }
        if (!running.equals(Thread.currentThread())) {
            running.interrupt();
        }
    }
}
