package dev.hypha.ledger;

import java.util.List;

/// A motion and its votes. It is the register `proposal/ID` of the space `ledger`, so it can be watched and proven.
///
/// @param id its number in the ledger, from 1
/// @param author the member that has proposed it, which counts as its first approval
/// @param motion what it does; it never changes
/// @param status how far it is
/// @param approvals the members that have approved
/// @param rejections the members that have rejected it
/// @param reason why it is refused; otherwise empty
public record Proposal(
        long id,
        String author,
        Motion motion,
        Status status,
        List<String> approvals,
        List<String> rejections,
        String reason) {
    /// How far a proposal is.
    public enum Status {
        /// It lacks approvals.
        WAITING,
        /// It is a change of the roster that has its approvals, and the members are about to restart.
        APPROVED,
        /// It has taken effect.
        COMMITTED,
        /// It had its approvals, but a rule, a condition or a limit stood against it.
        REFUSED,
        /// So many have rejected it that it cannot get its approvals.
        REJECTED,
        /// Its author has taken it back, or has left the ledger.
        WITHDRAWN
    }

    /// Copies the lists.
    public Proposal {
        approvals = List.copyOf(approvals);
        rejections = List.copyOf(rejections);
    }

    /// Whether its status can still change.
    ///
    /// @return true if it is waiting or approved
    public boolean open() {
        return status == Status.WAITING || status == Status.APPROVED;
    }
}
