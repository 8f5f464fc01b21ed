package dev.hypha.membership;

import dev.hypha.ClusterView;
import dev.hypha.NodeId;
import dev.hypha.spi.WireException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One node's part in the membership of a cluster: SWIM (Das, Gupta, Motivala 2002) with Lifeguard (Dadgar,
/// Phillips, Currey 2018).
///
/// A membership only makes decisions: a driver passes in events with the time, and performs the [Effects]. It has
/// no clock, thread or socket, and no randomness except the given source, so a seed replays everything. It is used
/// by one thread at a time.
///
/// **Declaring a node dead.** A node that answers neither a probe nor those of three others is suspected. It is
/// informed of this with the next packet that it receives. It objects by describing itself again, with a higher
/// revision. Each node decides for itself how long to wait: eighteen seconds by default without any confirmation, and
/// less with each independent confirmation by another node. With three confirmations it waits six seconds (more in
/// clusters of over 1000 nodes). In small clusters, confirmations by all nodes except the suspect and its first
/// claimer are enough. Towards the end each node calls the suspect itself, four times, and each time asks two others
/// whether they know of an objection. If there is none half a second after the last call, it declares the suspect
/// dead. If another node declares the suspect dead, this counts only as that node's confirmation. So no single
/// observer removes a node, except in a cluster of two.
///
/// **Returning nodes.** A live node that was declared dead is informed of this by the first node with which it
/// exchanges packets. It objects, and is present again under the same incarnation. A node that *left* can only return
/// as a new process.
///
/// **Names.** Of two processes with one name, the one that started later keeps it, and
/// [dev.hypha.ClusterEvent.Restarted] reports the end of the other one. If the earlier process still sends packets,
/// it and their receivers report [dev.hypha.ClusterEvent.DuplicateId], and it stops sending.
public final class Membership {
    /// How long after a restart packets of the previous process may still arrive.
    private static final long FORMER_PROCESS_MILLIS = 10_000;
    /// The number of nodes that are informed immediately when this node leaves.
    private static final int LEAVE_NOTICES_MAX = 16;

    private final MembershipOptions options;
    private final MemberTable table;
    private final GossipQueue gossipQueue = new GossipQueue();
    private final NodeNameCache names = NodeNameCache.SHARED;
    private final LocalHealth health = new LocalHealth();
    private final PacketSender sender;
    private final DeadNodeDetector detector;
    private final ClaimResolver resolver;
    private final Prober prober;
    private final Synchronizer synchronizer;
    private final Introductions introductions;
    private final RandomGenerator random;
    private boolean running;
    private long nextGossipMillis = Long.MAX_VALUE;
    private long nextReapMillis = Long.MAX_VALUE;
    private long wakeMillis = Long.MAX_VALUE;

    /// Creates the membership of a node that has not started.
    ///
    /// @param self the node's description of itself, with the standing [Standing#JOINING]
    /// @param options times and sizes
    /// @param random the only source of randomness; seed it to replay a run
    /// @throws IllegalArgumentException if the description is too large to be sent to others
    public Membership(Member self, MembershipOptions options, RandomGenerator random) {
        MemberFormat.encode(self);
        this.options = options;
        this.random = random;
        table = new MemberTable(self, random);
        sender = new PacketSender(table, gossipQueue, options.packetBytesMax());
        detector = new DeadNodeDetector(options, table, gossipQueue, sender);
        resolver = new ClaimResolver(table, gossipQueue, detector, health);
        prober = new Prober(options, table, random, sender, detector, health);
        synchronizer = new Synchronizer(options, table, random, sender);
        introductions = new Introductions(table, gossipQueue, sender);
    }

    /// The cluster as this node knows it.
    ///
    /// @return the last view that was passed to [Effects#changed], or the first one
    public ClusterView view() {
        return table.view();
    }

    /// Whether nothing is left to be sent to others. If this node is leaving, all others then know this.
    ///
    /// @return true if so
    public boolean isQuiet() {
        return gossipQueue.isEmpty() || table.size() == 1;
    }

    /// Whether a process that started later has this node's name. Then this membership no longer takes part, and
    /// its driver must end it.
    ///
    /// @return true if so
    public boolean isSuperseded() {
        return resolver.isSuperseded();
    }

    /// Declares another node dead without a suspicion, because an operator knows that it is gone. If it is not, it
    /// returns as after any such verdict. The effects follow with the next event.
    ///
    /// @param node a node that is present; otherwise nothing happens
    /// @param nowMillis the time, as for events
    public void declareDead(NodeId node, long nowMillis) {
        @Nullable Row row = table.row(node);
        if (row != null && row != table.self() && row.status().isPresent()) {
            detector.declareDead(row, nowMillis);
        }
    }

    /// Puts off the verdict on suspects that show in another way that they live.
    ///
    /// @param showsLife asked within [#on], whenever the time of a suspect is over
    public void spare(Predicate<NodeId> showsLife) {
        detector.spare(showsLife);
    }

    /// Lets this node probe only some nodes, and gossip only with them. Of the others it knows what those say.
    ///
    /// @param isNeighbour asked within [#on]; a node may get one more probe after it has become false
    public void limitNeighbours(Predicate<NodeId> isNeighbour) {
        table.limitNeighbours(isNeighbour);
    }

    /// Lets this node skip the periodic exchanges of the full state, whose size grows with the cluster.
    ///
    /// @param needsNews asked within [#on], when an exchange is due
    public void syncOnlyWhile(BooleanSupplier needsNews) {
        synchronizer.onlyWhile(needsNews);
    }

    /// Handles an event.
    ///
    /// @param event what happened
    /// @param nowMillis the time, from a clock that does not go back
    /// @param effects performs the results before this method returns
    /// @throws WireException if the bytes are not a valid packet. No part of it was applied; close the connection
    ///     from which it came
    /// @throws IllegalArgumentException if the node's own facts are too large to be sent to others, or its new
    ///     standing is JOINING
    public void on(Event event, long nowMillis, Effects effects) {
        if (isSuperseded() || (!running && !(event instanceof Event.Started))) {
            return;
        }
        sender.through(effects::send);
        prober.through(effects);
        if (wakeMillis != Long.MAX_VALUE && nowMillis - wakeMillis > 2 * options.probeIntervalMillis()) {
            onPause(nowMillis - wakeMillis, nowMillis);
        }
        dispatch(event, nowMillis);
        synchronizer.countReturns(resolver.takeReturned(), nowMillis);
        tick(nowMillis);
        table.flush(effects);
        long next = nextMillis();
        if (next != wakeMillis && !isSuperseded()) {
            effects.wakeAt(next);
        }
        wakeMillis = next;
    }

    private void dispatch(Event event, long nowMillis) {
        switch (event) {
            case Event.Started _ -> start(nowMillis);
            case Event.Tick _ -> {}
            case Event.Received received -> onPacket(received.from(), received.packet(), nowMillis);
            case Event.Join join -> join(join, nowMillis);
            case Event.Reached reached -> onReached(reached.node(), nowMillis);
            case Event.Leave _ -> leave(nowMillis);
            case Event.FactsChanged changed -> describe(self().with(changed.facts()));
            case Event.StandingChanged changed -> {
                if (changed.standing() == Standing.JOINING) {
                    throw new IllegalArgumentException("a node that runs cannot become JOINING; start another one");
                }
                describe(self().with(changed.standing()));
            }
        }
    }

    private Member self() {
        return table.self().member();
    }

    private void start(long nowMillis) {
        if (!running) {
            running = true;
            prober.start(nowMillis);
            synchronizer.start(nowMillis);
            nextReapMillis = nowMillis + reapPauseMillis();
        }
    }

    /// The pause between two removals of ended nodes: a tenth of the time for which they are kept.
    private long reapPauseMillis() {
        return Math.max(1, options.endedKeptMillis() / 10);
    }

    /// Handles a pause of this node, during which it could not receive answers or objections.
    private void onPause(long millis, long nowMillis) {
        health.worsen(1);
        prober.restart(nowMillis);
        detector.extend(millis);
    }

    private void join(Event.Join join, long nowMillis) {
        boolean alone = join.reachable().isEmpty() && table.size() == 1;
        if (alone && self().standing() == Standing.JOINING) {
            describe(self().with(Standing.ACTIVE));
        }
        synchronizer.join(join.reachable(), nowMillis);
    }

    private void onReached(NodeId node, long nowMillis) {
        @Nullable Row row = table.row(node);
        if (self().standing() == Standing.JOINING
                || row == null
                || !row.status().isPresent()) {
            synchronizer.reached(node, nowMillis);
        }
        if (row != null && row.status() == Status.DEAD) {
            sender.ping(node, 0);
        }
        // After a partition, the verdict would otherwise break the new connection, and the calls on it.
        @Nullable Suspicion suspicion = row == null ? null : row.suspicion();
        if (suspicion != null) {
            suspicion.reconnected();
        }
    }

    private void describe(Member member) {
        if (table.self().status() == Status.LEFT || member.equals(self())) {
            return;
        }
        MemberFormat.encode(member);
        resolver.describeSelf(member, table.self().revision() + 1);
    }

    private void leave(long nowMillis) {
        if (table.self().status() == Status.LEFT) {
            return;
        }
        List<Row> neighbours = table.draw(LEAVE_NOTICES_MAX, null);
        // Gossip may have missed a client that knows no other worker, and that nobody can dial. The members come first,
        // because what a node says after it has left does not count.
        if (neighbours.size() > 1 && neighbours.size() < LEAVE_NOTICES_MAX) {
            neighbours.forEach(row -> sender.tellOf(neighbours, row.id()));
        }
        resolver.leaveSelf(nowMillis);
        neighbours.forEach(row -> sender.gossip(row.id(), true));
    }

    private void onPacket(NodeId from, byte[] bytes, long nowMillis) {
        Packet packet = read(from, bytes);
        if (from.equals(table.self().id())) {
            return;
        }
        @Nullable Row before = table.row(from);
        if (before != null && packet.senderIncarnation() < before.incarnation()) {
            onFormerProcess(before, packet.senderIncarnation(), nowMillis);
            return;
        }
        boolean wasDead = before != null && before.status() == Status.DEAD;
        boolean isNew =
                before == null || !before.status().isPresent() || packet.senderIncarnation() > before.incarnation();
        introductions.before(from, packet);
        boolean objecting = applyClaims(from, packet, nowMillis);
        if (isSuperseded()) {
            return;
        }
        @Nullable Row sender = table.row(from);
        if (wasDead && sender != null && sender.status().isPresent()) {
            synchronizer.returned(sender, nowMillis);
        }
        if (isNew && sender != null && sender.status().isPresent() && Introductions.isWorker(sender)) {
            introductions.workerJoined(sender);
        }
        answer(from, packet, objecting, nowMillis);
        introductions.after(from, packet);
    }

    /// Reads a packet, and skips descriptions that [#applyClaims] would ignore. While many nodes join at the same
    /// time, they receive much news from nodes that they do not know yet.
    private Packet read(NodeId from, byte[] bytes) {
        @Nullable Row sender = table.row(from);
        if (sender == null || !sender.status().isPresent()) {
            Packet packet = PacketReader.read(
                    bytes,
                    names,
                    (id, incarnation, revision) ->
                            id.equals(table.self().id()) && resolver.isNewer(id, incarnation, revision));
            if (packet.claims().stream().noneMatch(claim -> claim.id().equals(from))) {
                return packet;
            }
        }
        return PacketReader.read(bytes, names, resolver::isNewer);
    }

    /// Applies claims about the sender and about this node first. Other claims count only if the sender is present.
    private boolean applyClaims(NodeId from, Packet packet, long nowMillis) {
        boolean spreading = packet.type() != PacketType.SYNC_REPLY || self().standing() != Standing.JOINING;
        NodeId selfId = table.self().id();
        boolean against = false;
        for (Claim claim : packet.claims()) {
            if (claim.id().equals(from) || claim.id().equals(selfId)) {
                against |= resolver.apply(claim, spreading, nowMillis);
            }
        }
        @Nullable Row sender = table.row(from);
        if (sender == null || !sender.status().isPresent()) {
            return against;
        }
        for (Claim claim : packet.claims()) {
            if (!claim.id().equals(from) && !claim.id().equals(selfId)) {
                resolver.apply(claim, spreading, nowMillis);
            }
        }
        return against;
    }

    private void onFormerProcess(Row row, long incarnation, long nowMillis) {
        if (row.restartedAtMillis != Long.MAX_VALUE && nowMillis - row.restartedAtMillis > FORMER_PROCESS_MILLIS) {
            row.restartedAtMillis = nowMillis;
            table.duplicate(row.id(), row.incarnation(), incarnation);
        }
        sender.tellOfItself(row);
    }

    private void answer(NodeId from, Packet packet, boolean objecting, long nowMillis) {
        switch (packet.type()) {
            case PING -> sender.ack(from, packet.sequence(), objecting);
            case ACK -> {
                resolver.acknowledged();
                prober.onAck(packet.sequence(), nowMillis);
            }
            case NACK -> prober.onNack(packet.sequence());
            case PROBE_REQUEST -> {
                if (packet.sequence() == 0) {
                    answerAboutSuspects(from, packet);
                } else if (packet.target() != null) {
                    prober.onProbeRequest(from, packet.sequence(), packet.target(), nowMillis);
                }
            }
            case GOSSIP -> {}
            case SYNC_REQUEST -> {
                if (packet.last()) {
                    synchronizer.onRequest(from, nowMillis);
                }
            }
            case SYNC_REPLY -> {
                if (packet.last()) {
                    boolean joined = self().standing() == Standing.JOINING;
                    if (joined) {
                        describe(self().with(Standing.ACTIVE));
                    }
                    synchronizer.onReply(from, joined);
                }
            }
        }
        if (objecting && packet.type() != PacketType.PING) {
            sender.gossip(from, true);
        }
    }

    /// Answers a node that is about to declare some others dead. It may have missed their objections.
    private void answerAboutSuspects(NodeId from, Packet packet) {
        List<Row> better = new ArrayList<>();
        for (Claim claim : packet.claims()) {
            @Nullable Row row = table.row(claim.id());
            if (row != null && row != table.self() && row.isAfter(claim)) {
                better.add(row);
            }
        }
        if (!better.isEmpty()) {
            sender.tellOf(better, from);
        }
    }

    private void tick(long nowMillis) {
        if (table.self().status() != Status.LEFT) {
            prober.tick(nowMillis);
            detector.tick(nowMillis);
            synchronizer.tick(nowMillis);
        }
        if (nowMillis >= nextReapMillis) {
            reap(nowMillis);
            nextReapMillis = nowMillis + reapPauseMillis();
        }
        if (nowMillis >= nextGossipMillis) {
            for (Row row : table.draw(options.gossipFanout(), null)) {
                sender.gossip(row.id(), false);
            }
            nextGossipMillis = nowMillis + options.gossipIntervalMillis();
        }
        if (gossipQueue.isEmpty() || table.size() == 1) {
            nextGossipMillis = Long.MAX_VALUE;
        } else if (nextGossipMillis == Long.MAX_VALUE) {
            nextGossipMillis = nowMillis + 1 + random.nextLong(options.gossipIntervalMillis());
        }
    }

    private void reap(long nowMillis) {
        for (Row row : new ArrayDeque<>(table.all())) {
            if (row != table.self()
                    && !row.status().isPresent()
                    && nowMillis - row.endedAtMillis >= options.endedKeptMillis()) {
                table.forget(row);
            }
        }
    }

    private long nextMillis() {
        long next = Math.min(nextGossipMillis, nextReapMillis);
        if (table.self().status() != Status.LEFT) {
            next = Math.min(next, Math.min(prober.nextMillis(), detector.nextMillis()));
            next = Math.min(next, synchronizer.nextMillis());
        }
        return next;
    }
}
