package dev.hypha.membership;

import dev.hypha.NodeId;
import org.jspecify.annotations.Nullable;

/// Applies claims to the [MemberTable]. It decides which of two claims about a node wins.
///
/// A later incarnation wins over an earlier one, then a higher revision over a lower one; within a revision,
/// suspicion and death win over alive, and a goodbye over everything. So a node refutes a claim about itself by
/// describing itself with a higher revision.
final class ClaimResolver {
    /// The longest time until all nodes declare a lost process dead.
    private static final long FORMER_PROCESS_MILLIS = 60_000;

    private final MemberTable table;
    private final GossipQueue gossipQueue;
    private final DeadNodeDetector detector;
    private final LocalHealth health;
    private boolean superseded;
    private boolean acknowledged;
    private int returned;
    private long laterSinceMillis = Long.MAX_VALUE;

    ClaimResolver(MemberTable table, GossipQueue gossipQueue, DeadNodeDetector detector, LocalHealth health) {
        this.table = table;
        this.gossipQueue = gossipQueue;
        this.detector = detector;
        this.health = health;
    }

    /// Whether a later process has this node's name.
    boolean isSuperseded() {
        return superseded;
    }

    /// Records that another node accepts this process as the owner of its name.
    void acknowledged() {
        acknowledged = true;
    }

    /// How many nodes returned from the dead since the last call.
    int takeReturned() {
        int taken = returned;
        returned = 0;
        return taken;
    }

    /// Whether a description is newer than the known one.
    boolean isNewer(NodeId id, long incarnation, int revision) {
        @Nullable Row row = table.row(id);
        return row == null
                || incarnation > row.incarnation()
                || (incarnation == row.incarnation() && revision > row.revision());
    }

    /// Applies a claim.
    ///
    /// @param spreading whether to pass on claims that are new to this node
    /// @return whether this node must object, because the claim is about itself or about a previous process with
    ///     its name
    boolean apply(Claim claim, boolean spreading, long nowMillis) {
        @Nullable Row row = table.row(claim.id());
        if (row == table.self()) {
            return applyToSelf(row, claim, nowMillis);
        }
        if (row == null) {
            applyToUnknown(claim, spreading, nowMillis);
        } else if (row.isBefore(claim)) {
            applyLater(row, claim, spreading, nowMillis);
        } else if (claim.incarnation() == row.incarnation() && claim.revision() == row.revision()) {
            applySame(row, claim, nowMillis);
        }
        return false;
    }

    private void applyToUnknown(Claim claim, boolean spreading, long nowMillis) {
        // a row is not needed for an unknown node that has already ended
        if (claim.member() == null || !claim.status().isPresent()) {
            return;
        }
        Row row = new Row(claim.member(), claim.revision(), Status.ALIVE);
        table.add(row);
        if (spreading) {
            gossipQueue.add(row.id(), PacketWriter.row(row, Status.ALIVE, row.id()));
        }
        if (claim.status() == Status.SUSPECT) {
            suspect(row, claim.claimer(), nowMillis);
        }
    }

    private void applyLater(Row row, Claim claim, boolean spreading, long nowMillis) {
        @Nullable Member member = claim.member();
        if (member == null) {
            return;
        }
        if (row.status() == Status.LEFT && claim.incarnation() == row.incarnation()) {
            return;
        }
        if (claim.incarnation() > row.incarnation()) {
            row.restartedAtMillis = nowMillis;
        }
        row.describe(member, claim.revision());
        if (claim.status() == Status.DEAD && !row.status().isPresent()) {
            table.publish(row);
            return;
        }
        if (claim.status() == Status.LEFT) {
            leave(row, nowMillis);
            return;
        }
        if (row.status() == Status.DEAD) {
            returned++;
        }
        table.move(row, Status.ALIVE);
        row.endedAtMillis = Long.MAX_VALUE;
        if (claim.status() == Status.ALIVE) {
            table.publish(row);
            if (spreading) {
                gossipQueue.add(row.id(), PacketWriter.row(row, Status.ALIVE, row.id()));
            }
        } else {
            // This is not published in between: a suspected node stays suspected.
            suspect(row, claim.claimer(), nowMillis);
            table.publish(row);
        }
    }

    private void applySame(Row row, Claim claim, long nowMillis) {
        switch (claim.status()) {
            case ALIVE -> {}
            case SUSPECT, DEAD -> {
                if (row.status().isPresent()) {
                    suspect(row, claim.claimer(), nowMillis);
                }
            }
            case LEFT -> {
                if (row.status() != Status.LEFT) {
                    leave(row, nowMillis);
                }
            }
        }
    }

    /// Only claims of nodes that are present here count. A node cannot suspect itself.
    private void suspect(Row row, NodeId claimer, long nowMillis) {
        @Nullable Row witness = table.row(claimer);
        if (witness != null && witness != row && witness.status().isPresent()) {
            detector.claim(row, claimer, nowMillis);
        }
    }

    private void leave(Row row, long nowMillis) {
        table.move(row, Status.LEFT);
        row.endedAtMillis = nowMillis;
        gossipQueue.add(row.id(), PacketWriter.row(row, Status.LEFT, row.id()));
        table.publish(row);
    }

    private boolean applyToSelf(Row self, Claim claim, long nowMillis) {
        if (claim.incarnation() > self.incarnation()) {
            return applyToJoiningSelf(self, claim, nowMillis) || supersede(self, claim);
        }
        if (claim.incarnation() < self.incarnation()) {
            // The claimer knows only a previous process, and must learn of this one.
            return true;
        }
        if (self.status() == Status.LEFT) {
            return false;
        }
        boolean against = claim.status() != Status.ALIVE;
        if (against && claim.revision() >= self.revision()) {
            health.worsen(1);
            describeSelf(self.member(), claim.revision() + 1);
        } else if (claim.revision() > self.revision()) {
            describeSelf(self.member(), claim.revision() + 1);
        }
        return against;
    }

    /// Handles a claim about a higher incarnation of this node's name. Incarnations are times, and the clock may
    /// have been set back before this process started. So until another node accepts this process as the owner of
    /// its name, the higher incarnation may be that of its previous process. If that process is known to be gone,
    /// this one takes its place; otherwise it waits until that process is declared dead. The same applies to a node
    /// that found nobody when it started, and meets others later.
    ///
    /// @return whether the claim needs no further handling
    private boolean applyToJoiningSelf(Row self, Claim claim, long nowMillis) {
        Member member = self.member();
        if (member.standing() != Standing.JOINING && acknowledged) {
            return false;
        }
        if (!claim.status().isPresent()) {
            describeSelf(
                    new Member(
                            member.id(),
                            claim.incarnation() + 1,
                            member.endpoints(),
                            member.facts(),
                            member.standing()),
                    0);
            laterSinceMillis = Long.MAX_VALUE;
            return true;
        }
        laterSinceMillis = Math.min(laterSinceMillis, nowMillis);
        return nowMillis - laterSinceMillis < FORMER_PROCESS_MILLIS;
    }

    private boolean supersede(Row self, Claim claim) {
        superseded = true;
        table.duplicate(self.id(), claim.incarnation(), self.incarnation());
        return true;
    }

    /// Publishes a new description of this node.
    void describeSelf(Member member, int revision) {
        Row self = table.self();
        self.describe(member, revision);
        gossipQueue.add(self.id(), PacketWriter.row(self, self.status(), self.id()));
        table.publish(self);
    }

    /// Publishes that this node leaves.
    void leaveSelf(long nowMillis) {
        Row self = table.self();
        self.describe(self.member(), self.revision() + 1);
        leave(self, nowMillis);
    }
}
