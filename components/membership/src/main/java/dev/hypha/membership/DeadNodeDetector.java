package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The current suspicions, and when they end.
///
/// This node declares another one dead only after the time of the suspicion is over (see [Suspicion]) *and* the
/// suspect has not objected. For this, the node calls the suspect several times with the suspicion, and each time
/// asks others whether they know of an objection: packets get lost, and this node may have missed it. If others
/// declare the suspect dead, this counts only as a confirmation.
final class DeadNodeDetector {
    private record Due(long atMillis, Row row, Suspicion suspicion) {}

    /// The cluster's size up to which the shortest time is the configured one.
    private static final double SIZE_OF_MINIMUM = 1000;

    /// How often a suspect is called before it is declared dead. If a tenth of all packets is lost, one of a
    /// thousand nodes misses an objection every few seconds. A single call would then declare a live node dead
    /// every minute.
    private static final int CALLS = 4;
    /// How many others are asked with each call.
    private static final int WITNESSES = 2;

    private final MembershipOptions options;
    private final MemberTable table;
    private final GossipQueue gossipQueue;
    private final PacketSender sender;
    private Predicate<NodeId> showsLife = _ -> false;
    private final PriorityQueue<Due> queue = new PriorityQueue<>(Comparator.comparingLong(Due::atMillis));

    DeadNodeDetector(MembershipOptions options, MemberTable table, GossipQueue gossipQueue, PacketSender sender) {
        this.options = options;
        this.table = table;
        this.gossipQueue = gossipQueue;
        this.sender = sender;
    }

    void spare(Predicate<NodeId> which) {
        showsLife = which;
    }

    /// Handles the claim that a present node is suspect or dead.
    void claim(Row row, NodeId claimer, long nowMillis) {
        @Nullable Suspicion running = row.suspicion();
        if (running != null) {
            if (running.confirm(claimer)) {
                gossipQueue.add(row.id(), PacketWriter.row(row, Status.SUSPECT, claimer));
                schedule(row, running);
            }
            return;
        }
        int size = table.size();
        long min =
                Math.round(options.suspicionMinMillis() * Math.max(1, Math.log10(size) / Math.log10(SIZE_OF_MINIMUM)));
        int asked = Math.max(0, Math.min(options.confirmations(), size - 2));
        Suspicion suspicion = new Suspicion(claimer, nowMillis, min, min * options.suspicionMaxFactor(), asked);
        row.suspect(suspicion);
        gossipQueue.add(row.id(), PacketWriter.row(row, Status.SUSPECT, claimer));
        table.publish(row);
        schedule(row, suspicion);
    }

    private void schedule(Row row, Suspicion suspicion) {
        queue.add(new Due(together(firstCallMillis(suspicion)), row, suspicion));
    }

    private long firstCallMillis(Suspicion suspicion) {
        return suspicion.deadlineMillis() - options.probeIntervalMillis() - (CALLS - 1) * callPauseMillis();
    }

    /// The pause between calls: half of the time for a probe. It can be short, because several calls are enough
    /// against lost packets, and a crash must be detected soon.
    private long callPauseMillis() {
        return Math.max(1, options.probeTimeoutMillis() / 2);
    }

    /// Rounds a time up. Suspects that are due at about the same time, which may be half of a cluster, are then
    /// called together, and other nodes are asked about all of them in one packet.
    private long together(long millis) {
        return Math.ceilDiv(millis, callPauseMillis()) * callPauseMillis();
    }

    /// The time of the next tick.
    long nextMillis() {
        @Nullable Due due = queue.peek();
        return due == null ? Long.MAX_VALUE : due.atMillis();
    }

    /// Calls suspects that have little time left, and declares dead those that answered none of the calls.
    void tick(long nowMillis) {
        List<Row> called = new ArrayList<>();
        while (nextMillis() <= nowMillis) {
            Due due = queue.remove();
            Suspicion suspicion = due.suspicion();
            // A suspicion that is not due yet has another entry, made after this one.
            if (due.row().suspicion() == suspicion && nextStepMillis(suspicion) <= nowMillis) {
                if (suspicion.calls() == CALLS && showsLife.test(due.row().id())) {
                    suspicion.extend(options.suspicionMinMillis() / 2);
                    schedule(due.row(), suspicion);
                } else if (suspicion.calls() == CALLS) {
                    declareDead(due.row(), nowMillis);
                } else {
                    called.add(due.row());
                    suspicion.called(nowMillis);
                    queue.add(new Due(together(nextStepMillis(suspicion)), due.row(), suspicion));
                }
            }
        }
        if (!called.isEmpty()) {
            called.forEach(row -> sender.ping(row.id(), 0));
            table.drawTrusted(WITNESSES).forEach(witness -> sender.askAbout(called, witness.id()));
        }
    }

    private long nextStepMillis(Suspicion suspicion) {
        return switch (suspicion.calls()) {
            case 0 -> firstCallMillis(suspicion);
            case CALLS -> suspicion.calledAtMillis() + options.probeIntervalMillis();
            default -> suspicion.calledAtMillis() + callPauseMillis() / 2;
        };
    }

    void declareDead(Row row, long nowMillis) {
        table.move(row, Status.DEAD);
        row.endedAtMillis = nowMillis;
        gossipQueue.add(
                row.id(), PacketWriter.row(row, Status.DEAD, table.self().id()));
        table.publish(row);
    }

    /// Extends all suspicions by a time in which this node did not run.
    void extend(long millis) {
        List<Due> dues = new ArrayList<>(queue);
        queue.clear();
        for (Due due : dues) {
            if (due.row().suspicion() == due.suspicion()) {
                due.suspicion().extend(millis);
            }
        }
        for (Due due : dues) {
            if (due.row().suspicion() == due.suspicion()) {
                schedule(due.row(), due.suspicion());
            }
        }
    }
}
