package dev.hypha.cluster;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterView;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.core.Gossip;
import dev.hypha.membership.Effects;
import dev.hypha.membership.Event;
import dev.hypha.membership.Member;
import dev.hypha.membership.Membership;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.membership.Standing;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/// Runs a node's [Membership]: passes packets and the time to it, sends its packets, and reports its views. It has
/// a thread of the operating system, not a virtual one, so that functions that only compute do not make the node
/// look dead.
final class ClusterMembership implements Gossip.Listener, AutoCloseable {
    private static final Logger LOG = NodeLog.of(ClusterMembership.class);
    /// The maximum number of waiting events. Further packets are dropped, because the protocol tolerates losses.
    private static final int EVENTS_MAX = 10_000;
    /// If a node finds no other node to join for this long, it is the first of its cluster.
    private static final long ALONE_MILLIS = 2_000;
    private static final long FAREWELL_MILLIS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final Gossip gossip;
    private final Membership core;
    private final Watcher watcher;
    private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(EVENTS_MAX);
    private final Set<NodeId> met = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> metClients = ConcurrentHashMap.newKeySet();
    private final Queue<NodeId> gone = new ConcurrentLinkedQueue<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;
    private final long startedMillis = nowMillis();
    private final long periodMillis;
    private final boolean isClient;
    private volatile ClusterView view;
    private volatile boolean leaving;
    private volatile boolean stopped;
    private long wakeAtMillis = NEVER;
    private long nextPeriodMillis;
    private boolean joined;

    /// Receives new views, on the thread of the membership, which it must not block.
    interface Watcher {
        /// Called when the view has changed.
        ///
        /// @param view the new one
        /// @param events the events that led to it, in order
        void changed(ClusterView view, List<ClusterEvent> events);

        /// Called when a probe has ended.
        ///
        /// @param target the node that was probed
        /// @param answered whether it answered in time
        /// @param millis the time until the answer, or until the probe was given up
        void probed(NodeId target, boolean answered, long millis);

        /// Called every ten probe intervals. May change the facts and the standing of this node.
        void periodically();
    }

    ClusterMembership(Member self, MembershipOptions options, Gossip gossip, Watcher watcher) {
        this.gossip = gossip;
        // Clients join one by one, and a program waits for each. So they need no jitter, which spreads the
        // joins of a thousand workers.
        this.core = new Membership(
                self, self.facts().runsCalls() ? options : options.withJoinJitterMillis(0), new SplittableRandom());
        // Less than a suspicion lasts, so that the last bytes of a dead node do not delay its verdict.
        Duration recently = Duration.ofMillis(options.suspicionMinMillis() * 3 / 4);
        core.spare(suspect -> gossip.hasMovedBulkWithin(suspect, recently));
        this.watcher = watcher;
        this.isClient = !self.facts().runsCalls();
        this.periodMillis = 10 * options.probeIntervalMillis();
        this.nextPeriodMillis = nowMillis() + periodMillis;
        this.view = core.view();
        this.thread = Thread.ofPlatform()
                .name("hypha-membership-" + self.id())
                .daemon()
                .unstarted(this::run);
    }

    /// Called before the start. A node that this one has never reached says nothing by its silence.
    void probeOnlyMetNodes() {
        core.limitNeighbours(met::contains);
    }

    /// Called before the start of a worker whose connections to other workers come and go. While it has none, it
    /// needs no news of them, and exchanges no full states.
    void probeOnlyConnectedWorkers() {
        core.limitNeighbours(peer -> metClients.contains(peer) || gossip.hasWorker(peer));
        core.syncOnlyWhile(() -> gossip.peers().stream().anyMatch(gossip::hasWorker));
    }

    void start() {
        thread.start();
        gossip.listen(this);
    }

    /// Returns the current view.
    ClusterView view() {
        return view;
    }

    /// Sets the node's standing and publishes it to the others.
    void standing(Standing standing) {
        offer(new Event.StandingChanged(standing));
    }

    void factsChanged(NodeFacts facts) {
        offer(new Event.FactsChanged(facts));
    }

    /// Declares a node dead, and returns whether it was present.
    boolean declareGone(NodeId node) {
        boolean wasPresent =
                view.node(node).filter(known -> known.state().isPresent()).isPresent();
        gone.add(node);
        offer(new Event.Tick());
        return wasPresent;
    }

    @Override
    public void connected(NodeId peer) {
        met.add(peer);
        if (gossip.hasClient(peer)) {
            metClients.add(peer);
        }
        offer(new Event.Reached(peer));
    }

    @Override
    public void received(NodeId from, byte[] packet) {
        offer(new Event.Received(from, packet));
    }

    private void offer(Event event) {
        if (!events.offer(event)) {
            LOG.debug("dropped {}: {} events wait", event, EVENTS_MAX);
        }
    }

    // ---- the thread

    private void run() {
        Turn turn = new Turn();
        try {
            core.on(new Event.Started(), nowMillis(), turn);
            ErrorGuard guard = new ErrorGuard("the membership");
            while (!stopped) {
                try {
                    step(turn);
                } catch (RuntimeException | Error e) {
                    guard.failed(e);
                }
            }
            sayGoodbye(turn);
        } catch (InterruptedException e) {
            LOG.debug("the membership was interrupted", e);
        } finally {
            ended.countDown();
        }
    }

    private void step(Turn turn) throws InterruptedException {
        Event event = next();
        for (NodeId node = gone.poll(); node != null; node = gone.poll()) {
            core.declareDead(node, nowMillis());
        }
        turn.handle(event);
        if (!joined) {
            turn.join();
        }
        if (joined && nowMillis() >= nextPeriodMillis) {
            nextPeriodMillis = nowMillis() + periodMillis;
            turn.meetStrangers();
            watcher.periodically();
        }
    }

    private Event next() throws InterruptedException {
        long until = joined ? wakeAtMillis : Math.min(wakeAtMillis, startedMillis + ALONE_MILLIS);
        long wait = until == NEVER ? ALONE_MILLIS : Math.max(0, until - nowMillis());
        Event event = events.poll(wait, TimeUnit.MILLISECONDS);
        return event == null ? new Event.Tick() : event;
    }

    private void sayGoodbye(Turn turn) throws InterruptedException {
        if (!leaving) {
            return;
        }
        turn.handle(new Event.Leave());
        long end = nowMillis() + FAREWELL_MILLIS;
        if (isClient) { // a command or a program waits for this, so it sends the same packets without the pauses
            for (long at = wakeAtMillis; !core.isQuiet() && at < end; at = Math.max(at + 1, wakeAtMillis)) {
                core.on(new Event.Tick(), at, turn);
            }
            return;
        }
        while (!core.isQuiet() && nowMillis() < end) {
            Event event = events.poll(Math.clamp(wakeAtMillis - nowMillis(), 0, 100), TimeUnit.MILLISECONDS);
            turn.handle(event == null ? new Event.Tick() : event);
        }
    }

    /// Returns a monotonic time, so that a change of the system clock does not look like a pause.
    private static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }

    /// Handles one event after the other, and performs their effects.
    private final class Turn implements Effects {
        void handle(Event event) {
            try {
                core.on(event, nowMillis(), this);
            } catch (WireException e) {
                refuse(event, e);
            } catch (RuntimeException e) {
                LOG.warn("the membership could not handle {}", event, e);
            }
        }

        /// Handles an invalid packet, of which nothing was applied. Its sender would probably send more of
        /// them.
        private void refuse(Event event, WireException refusal) {
            LOG.warn("a membership packet is refused: {}", refusal.getMessage());
            if (event instanceof Event.Received received) {
                gossip.refuse(received.from(), String.valueOf(refusal.getMessage()));
            }
        }

        void join() {
            List<NodeId> reachable = new ArrayList<>(met);
            if (!reachable.isEmpty() || nowMillis() - startedMillis >= ALONE_MILLIS) {
                joined = true;
                handle(new Event.Join(reachable));
            }
        }

        /// Repeatedly reports connected nodes that the membership does not know. Packets can be lost, and a
        /// cluster must not stay in two parts that are connected to each other.
        void meetStrangers() {
            for (NodeId peer : gossip.peers()) {
                if (core.view().node(peer).isEmpty()) {
                    handle(new Event.Reached(peer));
                }
            }
        }

        @Override
        public void send(NodeId to, byte[] packet) {
            if (!gossip.send(to, packet)) {
                LOG.trace("no connection to {} for a packet", to);
            }
        }

        @Override
        public void wakeAt(long atMillis) {
            wakeAtMillis = atMillis;
        }

        @Override
        public void probed(NodeId target, boolean answered, long millis) {
            watcher.probed(target, answered, millis);
        }

        @Override
        public void changed(ClusterView fresh, List<ClusterEvent> happened) {
            view = fresh;
            watcher.changed(fresh, happened);
        }
    }

    // ---- the end

    /// Notifies the other nodes that this one leaves, and stops.
    void leave() {
        leaving = true;
        stop();
    }

    /// Stops without notifying the other nodes, as if the process had died.
    @Override
    public void close() {
        stop();
    }

    private void stop() {
        stopped = true;
        offer(new Event.Tick());
        try {
            if (!ended.await(2 * FAREWELL_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.debug("the membership does not end within {}", Duration.ofMillis(2 * FAREWELL_MILLIS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
