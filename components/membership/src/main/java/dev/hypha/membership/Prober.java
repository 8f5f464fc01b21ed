package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Probes the other nodes one after the other, in an order that is shuffled for each round: first directly, then
/// through others (SWIM, sections 3 and 4.3). These others answer NACK if they get no answer either. So a node can
/// find out whether it is slow itself, or its target is gone (Lifeguard's LHA-Probe).
final class Prober {
    /// The maximum number of probes for other nodes that are remembered at a time.
    private static final int RELAYS_MAX = 4096;

    private static final class Probe {
        private final Row target;
        private final long incarnation;
        private final int sequence;
        private final long begunMillis;
        private long indirectAtMillis;
        private boolean answered;
        private int helpers;
        private int nacksMissing;

        private Probe(Row target, int sequence, long begunMillis, long indirectAtMillis) {
            this.begunMillis = begunMillis;
            this.target = target;
            this.incarnation = target.incarnation();
            this.sequence = sequence;
            this.indirectAtMillis = indirectAtMillis;
        }
    }

    private record Relay(NodeId requester, int requesterSequence, int sequence, long nackAtMillis) {}

    private final MembershipOptions options;
    private final MemberTable table;
    private final RandomGenerator random;
    private final PacketSender sender;
    private final DeadNodeDetector detector;
    private final LocalHealth health;
    private final List<Row> round = new ArrayList<>();
    private final Map<Integer, Relay> relays = new HashMap<>();
    /// The probes for other nodes, in the order in which they end.
    private final ArrayDeque<Relay> relayEnds = new ArrayDeque<>();
    private int cursor;
    private int lastSequence;
    private @Nullable Probe current;
    private @Nullable Effects effects;
    private long nextProbeMillis = Long.MAX_VALUE;

    Prober(
            MembershipOptions options,
            MemberTable table,
            RandomGenerator random,
            PacketSender sender,
            DeadNodeDetector detector,
            LocalHealth health) {
        this.options = options;
        this.table = table;
        this.random = random;
        this.sender = sender;
        this.detector = detector;
        this.health = health;
    }

    /// Sets the receiver of the results of probes, until the next call.
    void through(Effects told) {
        effects = told;
    }

    private void ended(Probe probe, boolean answered, long nowMillis) {
        if (effects != null) {
            effects.probed(probe.target.id(), answered, nowMillis - probe.begunMillis);
        }
    }

    void start(long nowMillis) {
        nextProbeMillis = nowMillis + 1 + random.nextLong(options.probeIntervalMillis());
    }

    /// Abandons the current probe: after a pause of this node, its result is unknown.
    void restart(long nowMillis) {
        current = null;
        nextProbeMillis = nowMillis + options.probeTimeoutMillis();
    }

    /// The time of the next tick.
    long nextMillis() {
        long next = nextProbeMillis;
        if (current != null && !current.answered) {
            next = Math.min(next, current.indirectAtMillis);
        }
        @Nullable Relay relay = relayEnds.peek();
        return relay == null ? next : Math.min(next, relay.nackAtMillis());
    }

    void tick(long nowMillis) {
        while (!relayEnds.isEmpty() && relayEnds.getFirst().nackAtMillis() <= nowMillis) {
            Relay relay = relayEnds.removeFirst();
            if (relays.remove(relay.sequence(), relay)) {
                sender.nack(relay.requester(), relay.requesterSequence());
            }
        }
        if (nowMillis >= nextProbeMillis) {
            finish(nowMillis);
            begin(nowMillis);
            nextProbeMillis = nowMillis + health.scale(options.probeIntervalMillis());
        } else if (current != null && !current.answered && nowMillis >= current.indirectAtMillis) {
            probeIndirectly(current);
        }
    }

    private int nextSequence() {
        // 0 marks packets that need no answer
        lastSequence = lastSequence == Integer.MAX_VALUE ? 1 : lastSequence + 1;
        return lastSequence;
    }

    private void begin(long nowMillis) {
        @Nullable Row target = nextTarget();
        if (target == null) {
            return;
        }
        Probe probe =
                new Probe(target, nextSequence(), nowMillis, nowMillis + health.scale(options.probeTimeoutMillis()));
        current = probe;
        sender.ping(target.id(), probe.sequence);
    }

    /// The next node of the round that is still present. Starts a new round when this one is over.
    private @Nullable Row nextTarget() {
        for (int rounds = 0; rounds < 2; rounds++) {
            while (cursor < round.size()) {
                Row row = round.get(cursor++);
                if (row.status().isPresent() && table.row(row.id()) == row) {
                    return row;
                }
            }
            round.clear();
            cursor = 0;
            round.addAll(table.neighbours());
            for (int i = round.size(); i > 1; i--) {
                swap(i - 1, random.nextInt(i));
            }
        }
        return null;
    }

    private void swap(int a, int b) {
        Row moved = round.get(a);
        round.set(a, round.get(b));
        round.set(b, moved);
    }

    private void probeIndirectly(Probe probe) {
        probe.indirectAtMillis = Long.MAX_VALUE;
        for (Row helper : table.draw(options.indirectProbes(), probe.target)) {
            sender.probeRequest(helper.id(), probe.sequence, probe.target.id());
            probe.helpers++;
            probe.nacksMissing++;
        }
    }

    private void finish(long nowMillis) {
        @Nullable Probe probe = current;
        current = null;
        if (probe == null) {
            return;
        }
        if (probe.answered) {
            health.improve();
            return;
        }
        ended(probe, false, nowMillis);
        health.worsen(probe.helpers > 0 ? probe.nacksMissing : 1);
        Row target = probe.target;
        if (target.status().isPresent() && target.incarnation() == probe.incarnation) {
            detector.claim(target, table.self().id(), nowMillis);
        }
    }

    /// Handles the request of another node to probe a third one.
    void onProbeRequest(NodeId requester, int requesterSequence, NodeId target, long nowMillis) {
        if (relays.size() >= RELAYS_MAX || target.equals(table.self().id())) {
            return;
        }
        int sequence = nextSequence();
        Relay relay = new Relay(requester, requesterSequence, sequence, nowMillis + options.probeTimeoutMillis());
        relays.put(sequence, relay);
        relayEnds.add(relay);
        sender.ping(target, sequence);
    }

    void onAck(int sequence, long nowMillis) {
        @Nullable Probe probe = current;
        if (probe != null && probe.sequence == sequence) {
            if (!probe.answered) {
                probe.answered = true;
                ended(probe, true, nowMillis);
            }
            return;
        }
        @Nullable Relay relay = relays.remove(sequence);
        if (relay != null) {
            sender.ack(relay.requester(), relay.requesterSequence(), false);
        }
    }

    void onNack(int sequence) {
        @Nullable Probe probe = current;
        if (probe != null && probe.sequence == sequence && probe.nacksMissing > 0) {
            probe.nacksMissing--;
        }
    }
}
