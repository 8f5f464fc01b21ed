package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Sends packets, and fills each of them up with news. A packet to a node that is considered suspect or dead starts
/// with that claim, so that the node can object immediately (Lifeguard's buddy system).
final class PacketSender {
    private final MemberTable table;
    private final GossipQueue gossipQueue;
    private final PacketWriter packet;
    private BiConsumer<NodeId, byte[]> wire = (_, _) -> {};

    PacketSender(MemberTable table, GossipQueue gossipQueue, int packetBytesMax) {
        this.table = table;
        this.gossipQueue = gossipQueue;
        packet = new PacketWriter(packetBytesMax);
    }

    /// Sets the effects through which packets are sent from now on.
    void through(BiConsumer<NodeId, byte[]> current) {
        wire = current;
    }

    private long incarnation() {
        return table.self().incarnation();
    }

    void ping(NodeId to, int sequence) {
        packet.begin(PacketType.PING, incarnation(), sequence);
        finish(to, false);
    }

    /// Answers a probe.
    ///
    /// @param objecting whether to include this node's own description, because the other node claimed something
    ///     about it
    void ack(NodeId to, int sequence, boolean objecting) {
        packet.begin(PacketType.ACK, incarnation(), sequence);
        finish(to, objecting);
    }

    void nack(NodeId to, int sequence) {
        packet.begin(PacketType.NACK, incarnation(), sequence);
        finish(to, false);
    }

    void probeRequest(NodeId to, int sequence, NodeId target) {
        packet.beginProbeRequest(incarnation(), sequence, target);
        finish(to, false);
    }

    /// Asks another node whether it knows objections of suspected nodes, in as many packets as needed; see
    /// [#tellOf].
    void askAbout(List<Row> suspects, NodeId to) {
        NodeId first = suspects.getFirst().id();
        packet.beginProbeRequest(incarnation(), 0, first);
        for (Row suspect : suspects) {
            byte[] claim = claim(suspect);
            if (!packet.fits(claim.length)) {
                wire.accept(to, packet.finish());
                packet.beginProbeRequest(incarnation(), 0, first);
            }
            packet.add(claim);
        }
        finish(to, false);
    }

    /// Sends news to a node, if there is any for it.
    ///
    /// @param tellingSelf whether to include this node's own description in any case
    void gossip(NodeId to, boolean tellingSelf) {
        packet.beginGossip(incarnation());
        addClaimOn(to);
        if (tellingSelf) {
            addSelf();
        }
        gossipQueue.fill(packet, table.size());
        if (!packet.isEmpty()) {
            wire.accept(to, packet.finish());
        }
    }

    /// Sends a node the known facts about its own name, which may belong to another process.
    void tellOfItself(Row row) {
        packet.beginGossip(incarnation());
        packet.add(
                row.status().isPresent()
                        ? PacketWriter.row(row, Status.ALIVE, row.id())
                        : PacketWriter.row(row, row.status(), table.self().id()));
        wire.accept(row.id(), packet.finish());
    }

    /// Sends a node the known facts about some other nodes, in as many packets as needed.
    void tellOf(List<Row> rows, NodeId to) {
        packet.beginGossip(incarnation());
        for (Row row : rows) {
            byte[] claim = claim(row);
            if (!packet.fits(claim.length)) {
                wire.accept(to, packet.finish());
                packet.beginGossip(incarnation());
            }
            packet.add(claim);
        }
        wire.accept(to, packet.finish());
    }

    /// Sends the full state, in as many packets as needed. It includes dead nodes, which object if they are alive,
    /// but not nodes that have left.
    ///
    /// @param onlySelf whether to send only this node's description, as when it joins
    void sync(PacketType type, NodeId to, boolean onlySelf) {
        packet.beginSync(type, incarnation());
        addClaimOn(to);
        addSelf();
        if (!onlySelf) {
            for (Row row : table.all()) {
                if (row != table.self()) {
                    byte[] bytes = claim(row);
                    if (!packet.fits(bytes.length)) {
                        wire.accept(to, packet.finish());
                        packet.beginSync(type, incarnation());
                    }
                    packet.add(bytes);
                }
            }
        }
        wire.accept(to, packet.finishSync());
    }

    private byte[] claim(Row row) {
        Suspicion suspicion = row.suspicion();
        NodeId claimer = suspicion == null ? table.self().id() : suspicion.claimer();
        return PacketWriter.row(row, row.status(), claimer);
    }

    private void finish(NodeId to, boolean tellingSelf) {
        addClaimOn(to);
        if (tellingSelf) {
            addSelf();
        }
        gossipQueue.fill(packet, table.size());
        wire.accept(to, packet.finish());
    }

    private void addClaimOn(NodeId to) {
        @Nullable Row row = table.row(to);
        if (row != null && (row.status() == Status.SUSPECT || row.status() == Status.DEAD)) {
            packet.add(claim(row));
        }
    }

    private void addSelf() {
        Row self = table.self();
        packet.add(PacketWriter.row(self, self.status(), self.id()));
    }
}
