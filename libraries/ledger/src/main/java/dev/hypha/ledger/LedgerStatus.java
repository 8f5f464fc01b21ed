package dev.hypha.ledger;

import java.util.List;

/// What one member knows, without asking the others.
///
/// @param name the name of the ledger
/// @param id its id
/// @param member the member that answers
/// @param state what its engine does, such as `active`, `checking` without a quorum, or `behind`
/// @param round the last round of commands that it has applied
/// @param signedRound the last round whose state more than two thirds of the weight have signed
/// @param roster the members
/// @param heard those of which it has had news in the last ten seconds, including itself; without a quorum, also
///     those whose address takes a connection
/// @param spaces the rules of all spaces
/// @param open the proposals that are waiting or approved
public record LedgerStatus(
        String name,
        String id,
        String member,
        String state,
        long round,
        long signedRound,
        Roster roster,
        List<String> heard,
        List<SpaceRules> spaces,
        List<Proposal> open) {
    /// Whether writes can be expected to succeed.
    ///
    /// @return true if the engine is active, and has news of more than two thirds of the weight
    public boolean serving() {
        return state.equals("active") && roster.hasQuorum(heard);
    }
}
