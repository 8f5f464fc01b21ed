package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Introduces the few nodes that this one knew to the members that a full state has brought, and these to them.
///
/// A node that joined through this one too early has only learned of this one. Gossip does not repair that: a joining
/// node does not spread the state that it receives, other news goes to random members, and the news of the early node
/// was used up when there was nobody else to tell.
final class Introductions {
    /// A node that knows more nodes than this has met its cluster. The limit also bounds the extra exchanges.
    private static final int FEW = 16;

    private final MemberTable table;
    private final GossipQueue gossipQueue;
    private final PacketSender sender;
    /// The nodes that have exchanged states with this one. Others have joined elsewhere, and need no introduction.
    private final Set<NodeId> partners = new LinkedHashSet<>();

    private final Set<Row> waiting = new LinkedHashSet<>();
    /// The node whose full state is arriving, possibly in several packets.
    private @Nullable NodeId source;

    private int sizeBefore;

    Introductions(MemberTable table, GossipQueue gossipQueue, PacketSender sender) {
        this.table = table;
        this.gossipQueue = gossipQueue;
        this.sender = sender;
    }

    /// Before a packet is applied: notes who is known so far, if the packet brings unknown members.
    void before(NodeId from, Packet packet) {
        if (!isFullState(packet) || table.size() > FEW) {
            return;
        }
        partners.removeIf(id -> table.row(id) == null);
        partners.add(from);
        if (!bringsMembers(from, packet)) {
            return;
        }
        source = from;
        sizeBefore = table.size();
        for (Row row : table.all()) {
            if (partners.contains(row.id()) && !row.id().equals(from)) {
                waiting.add(row);
            }
        }
    }

    /// After a packet is applied: makes the introductions if it was the last one of that state.
    void after(NodeId from, Packet packet) {
        if (!isFullState(packet) || !packet.last() || !from.equals(source)) {
            return;
        }
        waiting.removeIf(row -> row.status() != Status.ALIVE);
        boolean grown = table.size() > sizeBefore; // not if the state was ignored, as that of a dead node is
        if (grown && !waiting.isEmpty()) {
            sender.tellOf(List.copyOf(waiting), from);
            for (Row row : waiting) {
                sender.sync(PacketType.SYNC_REQUEST, row.id(), false);
                gossipQueue.add(row.id(), PacketWriter.row(row, Status.ALIVE, row.id()));
            }
        }
        waiting.clear();
        source = null;
    }

    /// Names a worker that has joined through this node to the clients, without waiting for gossip. Nobody can dial a
    /// client, so it would be stranded if the few workers that it knows ended before that.
    void workerJoined(Row worker) {
        List<Row> neighbours = table.neighbours();
        if (neighbours.stream().filter(Introductions::isWorker).limit(FEW + 1).count() <= FEW) {
            neighbours.stream()
                    .filter(each -> !isWorker(each))
                    .forEach(each -> sender.tellOf(List.of(worker), each.id()));
        }
    }

    static boolean isWorker(Row row) {
        return row.member().facts().runsCalls();
    }

    private static boolean isFullState(Packet packet) {
        return packet.type() == PacketType.SYNC_REQUEST || packet.type() == PacketType.SYNC_REPLY;
    }

    /// The sender of a request does not count: that is an ordinary join, which gossip announces.
    private boolean bringsMembers(NodeId from, Packet packet) {
        return packet.claims().stream()
                .filter(claim ->
                        packet.type() == PacketType.SYNC_REPLY || !claim.id().equals(from))
                .anyMatch(claim -> claim.status().isPresent() && table.row(claim.id()) == null);
    }
}
