package dev.hypha.testkit.simulation;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterView;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.membership.Effects;
import dev.hypha.membership.Event;
import dev.hypha.membership.Member;
import dev.hypha.membership.Membership;
import dev.hypha.membership.MembershipOptions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SplittableRandom;

/// One process of a [SimulatedCluster]. It runs a [Membership] in virtual time and checks that its epochs grow. In
/// clusters of up to 64 nodes it also checks that the events lead from each view to the next.
public final class SimulatedNode {
    /// Replaying an event takes time proportional to the size of the view, so this is not done in large clusters.
    private static final int REPLAYED_SIZE_MAX = 64;

    private final NodeId id;
    private final SimulatedCluster cluster;
    private final Membership membership;
    private final ArrayDeque<Event> backlog = new ArrayDeque<>();
    private ClusterView mirror;
    private long incarnation;
    private boolean running = true;
    private boolean paused;
    private long wakeMillis = Long.MAX_VALUE;

    private final Effects effects = new Effects() {
        @Override
        public void send(NodeId to, byte[] packet) {
            cluster.carry(id, to, packet);
        }

        @Override
        public void wakeAt(long nowMillis) {
            wakeMillis = nowMillis;
            if (nowMillis != Long.MAX_VALUE) {
                cluster.time().at(nowMillis, () -> wake(nowMillis));
            }
        }

        @Override
        public void changed(ClusterView view, List<ClusterEvent> events) {
            onChanged(view, events);
        }
    };

    SimulatedNode(NodeId id, SimulatedCluster cluster, MembershipOptions options, long seed, long clockMillis) {
        this.id = id;
        this.cluster = cluster;
        incarnation = clockMillis;
        Member self = Member.starting(id, clockMillis, List.of(), NodeFacts.NONE);
        membership = new Membership(self, options, new SplittableRandom(seed));
        mirror = membership.view();
        on(new Event.Started());
    }

    /// Its name.
    ///
    /// @return the name
    public NodeId id() {
        return id;
    }

    /// Its view of the cluster.
    ///
    /// @return the view
    public ClusterView view() {
        return membership.view();
    }

    /// The incarnation, which distinguishes successive processes with the same name.
    ///
    /// @return its start time by its own clock, or a later time if an earlier process with its name had a later
    ///     one
    public long incarnation() {
        return incarnation;
    }

    /// Whether its process is running. A paused process counts as running.
    ///
    /// @return false after a crash
    public boolean isRunning() {
        return running;
    }

    /// Whether it is paused.
    ///
    /// @return true between [#pause] and [#resume]
    public boolean isPaused() {
        return paused;
    }

    /// Passes an event to the node. A paused node processes it when it is resumed.
    ///
    /// @param event the event
    public void on(Event event) {
        if (!running) {
            return;
        }
        if (paused) {
            backlog.add(event);
            return;
        }
        membership.on(event, cluster.time().nowMillis(), effects);
    }

    /// Ends its process without notifying the other nodes.
    public void crash() {
        running = false;
        backlog.clear();
    }

    /// Pauses its process, as SIGSTOP does. Packets that are sent to it wait.
    public void pause() {
        paused = true;
    }

    /// Resumes its process, which then handles everything that has waited.
    public void resume() {
        paused = false;
        while (!backlog.isEmpty()) {
            on(backlog.remove());
        }
        on(new Event.Tick());
    }

    private void wake(long atMillis) {
        // Only the last request counts.
        if (atMillis == wakeMillis && !paused) {
            on(new Event.Tick());
        }
    }

    private void onChanged(ClusterView view, List<ClusterEvent> events) {
        if (view.epoch() <= mirror.epoch()) {
            throw new AssertionError("epoch " + view.epoch() + " of " + id + " came after " + mirror.epoch());
        }
        if (view.nodes().size() <= REPLAYED_SIZE_MAX && !mirror.after(events).equals(view)) {
            throw new AssertionError("events " + events + " do not lead " + id + " from " + mirror + " to " + view);
        }
        mirror = view;
        for (ClusterEvent event : events) {
            if (event instanceof ClusterEvent.Restarted restarted
                    && restarted.node().id().equals(id)) {
                incarnation = restarted.node().incarnation();
            }
            cluster.observe(this, event);
        }
    }
}
