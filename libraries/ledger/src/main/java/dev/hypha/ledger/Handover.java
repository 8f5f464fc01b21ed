package dev.hypha.ledger;

import dev.hypha.ledger.internal.proof.RegisterCell;

/// A roster, signed by the one before it.
///
/// @param roster the new roster
/// @param revision that of its register in the space `ledger`
/// @param proof of that register
public record Handover(Roster roster, long revision, Proof proof) {
    /// Checks that a roster has named this one as its successor.
    ///
    /// @param ledger the id of the ledger
    /// @param before the roster before
    /// @return the new roster
    /// @throws LedgerException with the reason, if it has not
    public Roster verify(String ledger, Roster before) {
        if (roster.number() != before.number() + 1) {
            throw Receipt.refusal("roster " + roster.number() + " follows roster " + before.number() + " in it");
        }
        byte[] leaf = new RegisterCell(ledger, revision, RegisterCell.SYSTEM, roster.toJson())
                .hash(RegisterCell.SYSTEM, RegisterCell.rosterKey(roster.number()));
        proof.flaw(leaf, before).ifPresent(why -> {
            throw Receipt.refusal("its roster " + roster.number() + " is not proven: " + why);
        });
        return roster;
    }
}
