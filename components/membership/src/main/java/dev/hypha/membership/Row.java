package dev.hypha.membership;

import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The known state of one node.
final class Row {
    private final NodeId id;
    private Member member;
    private long incarnation;
    private int revision;
    private Status status;
    private @Nullable Suspicion suspicion;
    private @Nullable ClusterNode published;
    private byte @Nullable [] bytes;
    private Status bytesStatus = Status.ALIVE;
    private @Nullable NodeId bytesClaimer;
    /// Its index in the [MemberTable]'s list for its status.
    int index;
    /// When this process replaced another one with the same name.
    long restartedAtMillis = Long.MAX_VALUE;
    /// When it died or left.
    long endedAtMillis = Long.MAX_VALUE;

    Row(Member member, int revision, Status status) {
        this.id = member.id();
        this.member = member;
        this.incarnation = member.incarnation();
        this.revision = revision;
        this.status = status;
    }

    NodeId id() {
        return id;
    }

    Member member() {
        return member;
    }

    long incarnation() {
        return incarnation;
    }

    int revision() {
        return revision;
    }

    Status status() {
        return status;
    }

    /// The suspicion against it; null unless it is suspect.
    @Nullable
    Suspicion suspicion() {
        return suspicion;
    }

    /// The node as the view shows it; null before the first time.
    @Nullable
    ClusterNode published() {
        return published;
    }

    void published(ClusterNode node) {
        published = node;
    }

    /// Replaces the description by a later one.
    void describe(Member description, int newRevision) {
        member = description;
        incarnation = description.incarnation();
        revision = newRevision;
        bytes = null;
    }

    /// The bytes of a claim about this node, which must not be changed. The last ones are kept, because a full state
    /// contains those of all nodes.
    ///
    /// @param claimer the node that declares it suspect or dead; null for the other statuses
    byte[] bytes(Status claimed, @Nullable NodeId claimer) {
        byte[] known = bytes;
        if (known == null || claimed != bytesStatus || !Objects.equals(claimer, bytesClaimer)) {
            known = PacketWriter.encode(this, claimed, claimer);
            bytes = known;
            bytesStatus = claimed;
            bytesClaimer = claimer;
        }
        return known;
    }

    void status(Status replacement) {
        status = replacement;
        suspicion = null;
    }

    void suspect(Suspicion against) {
        status = Status.SUSPECT;
        suspicion = against;
    }

    /// Whether a claim is about a later description than this one.
    boolean isBefore(Claim claim) {
        return claim.isAfter(incarnation(), revision);
    }

    /// Whether a claim is about an earlier description than this one.
    boolean isAfter(Claim claim) {
        return incarnation() > claim.incarnation()
                || (incarnation() == claim.incarnation() && revision > claim.revision());
    }

    /// The node as the next view shows it.
    ClusterNode node() {
        ClusterNode.State state = switch (status) {
            case ALIVE -> member.standing().state();
            case SUSPECT -> ClusterNode.State.SUSPECT;
            case DEAD -> ClusterNode.State.DEAD;
            case LEFT -> ClusterNode.State.LEFT;
        };
        return new ClusterNode(id, member.incarnation(), member.endpoints(), member.facts(), state);
    }
}
