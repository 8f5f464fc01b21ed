package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A packet that was read; see `docs/protocol.md`, Membership.
///
/// @param type its kind
/// @param senderIncarnation the start time of the process that sent it
/// @param sequence links probes and answers; 0 for kinds without answers
/// @param target the node to probe; null unless this is a request to probe
/// @param last whether it is the last packet of a full state
/// @param claims its rows
record Packet(
        PacketType type,
        long senderIncarnation,
        int sequence,
        @Nullable NodeId target,
        boolean last,
        List<Claim> claims) {}
